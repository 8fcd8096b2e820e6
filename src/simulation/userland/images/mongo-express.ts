import type { ProgramMain } from '../../contracts/programs.ts';
import { say } from './client.ts';
import type { Image, ProgramCall } from './image.ts';
import type { Asked } from './mongo-data.ts';
import { sealed, unsealed } from './saved.ts';
import { mebibytes } from './serve.ts';
import { web } from './web.ts';

const TRIES = 10;
const SECOND_US = 1_000_000;

/**
 * mongo-express, a web UI for MongoDB. It waits a while for the database, and exits if it's unreachable or
 * authentication fails.
 */
export const mongoExpress = (): Image => ({
  cmd: ['mongo-express'],
  programs: { 'mongo-express': (call) => run(call) },
  needs: { memoryBytes: mebibytes(60), cpuMillicores: 1, requestCpuUs: 1_000 },
});

/** Reads the database's address and credentials from either a URL or separate variables. */
function placeOf(variables: ReadonlyMap<string, string>) {
  const url = variables.get('ME_CONFIG_MONGODB_URL') ?? '';
  const [, user, password, host, port] = /^mongodb:\/\/(?:([^:@/]*):([^@]*)@)?([^:/,]+)(?::(\d+))?/.exec(url) ?? [];
  return {
    host: host ?? variables.get('ME_CONFIG_MONGODB_SERVER') ?? 'mongo',
    port: Number(port ?? variables.get('ME_CONFIG_MONGODB_PORT') ?? '27017'),
    user: user ?? variables.get('ME_CONFIG_MONGODB_ADMINUSERNAME') ?? '',
    password: password ?? variables.get('ME_CONFIG_MONGODB_ADMINPASSWORD') ?? '',
  };
}

function* run(call: ProgramCall): ProgramMain {
  const { io, out } = call;
  const { host, port, user, password } = placeOf(call.variables);
  const place = `${host}:${port}`;
  const question: Asked = { user, password, database: 'admin', collection: '', verb: 'names' };
  out(`Waiting for ${place}...\n`);
  for (let i = 0; i < TRIES; i++) {
    const heard = yield* say(io, host, port, sealed(question), SECOND_US);
    if (typeof heard === 'object' && 'answer' in heard) {
      const answer = unsealed<object>(heard.answer.text);
      if (!answer || 'error' in answer) {
        out(
          `Could not connect to database using connectionString: mongodb://${user === '' ? '' : `${user}:****@`}${place}/\n`,
        );
        out('MongoServerError: Authentication failed.\n');
        return 1;
      }
      return yield* web(call, {
        ports: [8081],
        startUpUs: 800_000,
        ready: () => ['Mongo Express server listening at http://0.0.0.0:8081'],
        page: () => '<title>Home - Mongo Express</title>\n',
        end: { exitCode: 143, afterUs: 50_000 },
      });
    }
    const why = heard === 'unresolved' ? 'Name does not resolve' : 'Connection refused';
    out(`/docker-entrypoint.sh: line 15: ${place}: ${why}\n`);
    yield SECOND_US;
  }
  out(`Could not connect to database using connectionString: mongodb://${place}/\n`);
  return 1;
}
