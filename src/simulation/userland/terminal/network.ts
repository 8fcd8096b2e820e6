import type { Download } from '../../contracts/downloads.ts';
import type { ProgramIo } from '../../contracts/programs.ts';
import type { Actor, Process } from '../../engine/index.ts';
import type { Tool } from '../tools/call.ts';
import { curl } from '../tools/curl/curl.ts';
import type { NetworkIo } from '../tools/network-io.ts';
import { wget } from '../tools/wget.ts';
import { isNewNote } from '../../contracts/support.ts';

const HOSTS = '/etc/hosts';
const RESOLVER = '/etc/resolv.conf';

export interface NetworkOptions {
  readonly actor: Actor;
  readonly request: ProgramIo['request'];
  /** Returns the known machines as lines of /etc/hosts. */
  readonly hosts: () => string;
  /** The DNS server for Internet names. */
  readonly nameServer: string;
  readonly hasLocalhostDomain?: boolean;
  readonly download?: (url: string) => Process<Download>;
}

/** Creates the network access and name resolution for a machine with these files. */
export function networkIo(
  { actor, request, hosts, nameServer, download, hasLocalhostDomain }: NetworkOptions,
  files: Parameters<Tool>[0]['files'],
): NetworkIo {
  return {
    request,
    hasLocalhostDomain,
    download: download as NetworkIo['download'],
    nowUs: () => actor.engine.nowUs,
    why: (reason, params) => actor.why(reason, '', params),
    spec: { image: 'ubuntu' },
    files: {
      read: (path) => {
        if (path === RESOLVER) return `nameserver ${nameServer}\n`;
        return path === HOSTS ? `${files.read(path) ?? ''}\n127.0.0.1 localhost\n${hosts()}` : files.read(path);
      },
      write: (path, text, append) => files.write(path, text, append),
    },
  };
}

/** The HTTP clients on the user's machine, which is outside the cluster. */
export function networkTools(options: NetworkOptions): readonly (readonly [string, Tool])[] {
  const io = ({ files, err }: Parameters<Tool>[0]): NetworkIo => ({
    ...networkIo(options, files),
    // A command line shows each note once, even if it has a loop.
    note: (line) => void (isNewNote(options.actor.engine.task?.origin ?? err, line) && err(`${line}\n`)),
  });
  return [
    ['curl', (call) => curl(Object.assign(call, { io: io(call) }))],
    ['wget', (call) => wget(Object.assign(call, { io: io(call) }))],
  ];
}
