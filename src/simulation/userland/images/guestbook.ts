import type { HttpAnswer, ProgramWait } from '../../contracts/programs.ts';
import { uriDecoded } from '../shell/escapes.ts';
import { say } from './client.ts';
import { apacheLog, nameless } from './httpd.ts';
import type { Image, ProgramCall } from './image.ts';
import { redis } from './redis.ts';
import { combined, mebibytes, print, printEach, serve } from './serve.ts';

const page = `<html ng-app="redis">
  <head>
    <title>Guestbook</title>
  </head>
  <body ng-controller="RedisCtrl">
    <div style="width: 50%; margin-left: 20px">
      <h2>Guestbook</h2>
    </div>
  </body>
</html>
`;

/** The guestbook tutorial's frontend. It writes to the Redis leader and reads from a follower. */
export const guestbook = (tag: string): Image => ({
  cmd: ['apache2-foreground'],
  programs: {
    'apache2-foreground': (call) =>
      run(call, /^v[1-4]$/.test(tag) ? ['redis-master', 'redis-slave'] : ['redis-leader', 'redis-follower']),
  },
  needs: { memoryBytes: mebibytes(25), cpuMillicores: 1, requestCpuUs: 3_000 },
});

/** The guestbook tutorial's Redis follower, which starts as a replica of the leader. */
export const guestbookFollower = (tag: string): Image => {
  const { programs, ...image } = redis(tag === 'latest' ? tag : '6.0');
  return { ...image, programs, cmd: ['redis-server', '--replicaof', 'redis-leader', '6379'] };
};

function run({ io, out }: ProgramCall, [leader, follower]: readonly string[]): ReturnType<typeof serve> {
  print(out, [nameless('apache2', io.ip), nameless('apache2', io.ip)]);
  const answer = function* (path: string): Generator<ProgramWait, HttpAnswer, unknown> {
    if (!path.startsWith('/guestbook.php'))
      return path === '/' ? { status: 200, body: page } : { status: 404, body: 'Not Found\n' };
    const value = (name: string): string =>
      uriDecoded(new RegExp(`[?&]${name}=([^&]*)`).exec(path)?.[1] ?? '').replaceAll('+', ' ');
    const isSet = value('cmd') === 'set';
    const command = isSet
      ? `set ${JSON.stringify(value('key'))} ${JSON.stringify(value('value'))}`
      : `get ${JSON.stringify(value('key'))}`;
    const heard = yield* say(io, isSet ? leader : follower, 6379, command, 5_000_000);
    if (heard === 'unresolved' || 'failed' in heard)
      return {
        status: 500,
        body: `Fatal error: Uncaught Predis\\Connection\\ConnectionException [tcp://${isSet ? leader : follower}:6379]\n`,
      };
    const text = heard.answer.text ?? '';
    const data = text.startsWith('$') && !text.startsWith('$-1') ? text.slice(text.indexOf('\n') + 1, -2) : '';
    return { status: 200, body: `${JSON.stringify(isSet ? { message: 'Updated' } : { data })}\n` };
  };
  return serve(
    { io, out },
    {
      startUpUs: 500_000,
      listener: {
        ports: [80],
        http: function* (request) {
          const made = yield* answer(request.path);
          printEach(out, request, combined(io, request, made));
          return made;
        },
      },
      ready: () => [
        apacheLog(
          io,
          'mpm_prefork',
          'AH00163: Apache/2.4.10 (Debian) PHP/5.6.20 configured -- resuming normal operations',
          '',
        ),
      ],
      end: { exitCode: 0, afterUs: 60_000 },
    },
  );
}
