import type { ProgramMain } from '../../contracts/programs.ts';
import { say } from './client.ts';
import type { Image, ProgramCall } from './image.ts';
import { clock, mebibytes, print, serve, versionOf } from './serve.ts';
import { serverProgram, type ServerCommand } from './server-program.ts';
import { rabbitmqSettings } from './server-support.ts';
import { notSimulatedNote } from '../../contracts/support.ts';
import { refuseToRun } from './unsimulated-command.ts';

/** RabbitMQ, with its web UI if the tag contains `management`. */
export function rabbitmq(tag: string): Image {
  const version = versionOf(tag, [
    '4.2.1',
    '4.1.6',
    '4.0.9',
    '3.13.7',
    '3.12.14',
    '3.11.28',
    '3.10.25',
    '3.9.29',
    '3.8.34',
  ]);
  return {
    prepare: function* ({ words }) {
      return words;
    },
    cmd: ['rabbitmq-server'],
    programs: {
      'rabbitmq-server': serverProgram(serverCommand, (call) => run(call, version, tag.includes('management'))),
      'rabbitmq-diagnostics': client,
      rabbitmqctl: client,
    },
    needs: { memoryBytes: mebibytes(120), cpuMillicores: 6, requestCpuUs: 200 },
    env: { RABBITMQ_VERSION: version },
  };
}

const serverCommand: ServerCommand = {
  support: rabbitmqSettings,
  configuration: ({ io: { files } }) =>
    ['rabbitmq.conf', ...(files.list('/etc/rabbitmq/conf.d') ?? []).map((name) => `conf.d/${name}`)].map((name) =>
      files.read(`/etc/rabbitmq/${name}`),
    ),
  variables: 'RABBITMQ_CONFIG_FILE RABBITMQ_NODE_PORT',
};

function run({ io, out }: ProgramCall, version: string, management: boolean): ProgramMain {
  const log = (text: string): string => {
    const { date, time, ms } = clock(io);
    return `${date} ${time}.${ms}000+00:00 [info] <0.254.0> ${text}`;
  };
  print(out, [
    log(`Starting RabbitMQ ${version} on Erlang 27.3.4 [jit]`),
    log('Copyright (c) 2007-2025 Broadcom Inc and/or its subsidiaries'),
    '',
    '  ##  ##      RabbitMQ ' + version,
    '  ##  ##',
    '  ##########  Copyright (c) 2007-2025 Broadcom Inc and/or its subsidiaries',
    '  ######  ##',
    '  ##########  Licensed under the MPL 2.0. Website: https://rabbitmq.com',
    '',
    '  Starting broker...',
  ]);
  return serve(
    { io, out },
    {
      startUpUs: 6_500_000,
      listener: {
        ports: [5672, 15692, 25672, ...(management ? [15672] : [])],
        ...(management
          ? {
              notes: [notSimulatedNote("RabbitMQ's HTTP interface", 'every path gets the same response')],
              http: ({ port }) =>
                port === 15672
                  ? { status: 200, body: '<!doctype html>\n<title>RabbitMQ Management</title>\n' }
                  : { status: 404, body: '' },
            }
          : {}),
        talk: () => version,
      },
      ready: () => [
        ...(management ? [log('Management plugin: HTTP (non-TLS) listener started on port 15672')] : []),
        log('started TCP listener on [::]:5672'),
        ` completed with ${management ? 5 : 3} plugins.`,
        log(`Server startup complete; ${management ? 5 : 3} plugins started.`),
      ],
      bindError: () => [
        'BOOT FAILED',
        'ERROR: could not bind to distribution port 25672, it is in use by another node',
      ],
      end: {
        exitCode: 0,
        afterUs: 1_500_000,
        lines: () => [log('SIGTERM received - shutting down'), log('RabbitMQ is asked to stop...')],
      },
    },
  );
}

/** `rabbitmq-diagnostics -q ping` and `check_running`: whether the node is up. */
function* client({ words, io, out, err }: ProgramCall): ProgramMain {
  const command = words.slice(1).find((word) => !word.startsWith('-')) ?? 'status';
  const node = `rabbit@${io.spec.podName}`;
  const heard = yield* say(io, 'localhost', 5672, command);
  if (heard === 'unresolved' || 'failed' in heard) {
    err(
      `Error: unable to perform an operation on node '${node}'. Please see diagnostics information and suggestions below.\n`,
    );
    return 69;
  }
  if (command === 'ping') out('Ping succeeded\n');
  else if (command.startsWith('check_')) out(`RabbitMQ on node ${node} is fully booted and running\n`);
  else if (command !== 'status' && io.isTyped) return refuseToRun({ io, err }, `${words[0]} ${command}`);
  else if (command !== 'status')
    io.note(notSimulatedNote(`${words[0]} ${command}`, 'it did nothing, and is assumed to succeed'));
  else out(`Status of node ${node} ...\nRuntime\n\nRabbitMQ version: ${heard.answer.text}\n`);
  return 0;
}
