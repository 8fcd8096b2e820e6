import type { HttpAnswer, HttpRequest, ProgramMain, ProgramWait } from '../../contracts/programs.ts';
import { firstRows, type Told } from '../sql/answer.ts';
import { lineOf, say } from './client.ts';
import type { Image, ProgramCall } from './image.ts';
import { unsealed } from './saved.ts';
import { clock, combined, mebibytes, print, printEach, serve } from './serve.ts';

type Waiting<T> = Generator<ProgramWait, T, unknown>;

const SECOND_US = 1_000_000;
const REDIS = 'redis';
const DATABASE = 'db';
const TABLE = 'CREATE TABLE IF NOT EXISTS votes (id VARCHAR(255) NOT NULL UNIQUE, vote VARCHAR(255) NOT NULL)';
const broken = (status: number): HttpAnswer => ({
  status,
  body: '<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n',
});

/**
 * Runs SQL as the user `postgres` with the password `postgres`. Returns undefined if the database is unreachable or
 * authentication fails.
 */
function* query({ io }: ProgramCall, sql: string): Waiting<Told | undefined> {
  const heard = yield* say(io, DATABASE, 5432, lineOf(['postgres', 'postgres', 'postgres', sql]), 5 * SECOND_US);
  return typeof heard === 'object' && 'answer' in heard ? unsealed<Told>(heard.answer.text) : undefined;
}

/** Sends a command to Redis. Returns undefined if Redis is unreachable or returns an error. */
function* command({ io }: ProgramCall, line: string): Waiting<string | undefined> {
  const heard = yield* say(io, REDIS, 6379, line, 5 * SECOND_US);
  const text = typeof heard === 'object' && 'answer' in heard ? heard.answer.text : undefined;
  return text?.startsWith('-') ? undefined : text;
}

/**
 * The voting app's voting page, which pushes each vote onto a Redis list. Source: dockersamples/example-voting-app
 * vote/app.py (behavior only).
 */
export const votePage = (): Image => ({
  cmd: ['gunicorn', 'app:app', '-b', '0.0.0.0:80'],
  programs: { gunicorn: (call) => vote(call) },
  needs: { memoryBytes: mebibytes(60), cpuMillicores: 1, requestCpuUs: 2_000 },
});

function vote(call: ProgramCall): ProgramMain {
  const { io, out, variables } = call;
  const line = (text: string, pid = 1): string => {
    const { date, time } = clock(io);
    return `[${date} ${time} +0000] [${pid}] [INFO] ${text}`;
  };
  const options = [variables.get('OPTION_A') ?? 'Cats', variables.get('OPTION_B') ?? 'Dogs'];
  const answer = function* ({ method, data = '' }: HttpRequest): Waiting<HttpAnswer> {
    const chosen = /(?:^|&)vote=([^&]*)/.exec(data)?.[1];
    if (method === 'POST' && chosen === undefined) return broken(400);
    if (method === 'POST') {
      const voter = Array.from({ length: 16 }, () => io.random(16).toString(16)).join('');
      out(`${line(`Received vote for ${chosen}`, 7)}\n`);
      const told = JSON.stringify(JSON.stringify({ voter_id: voter, vote: chosen }));
      if ((yield* command(call, `rpush votes ${told}`)) === undefined) return broken(500);
    }
    const button = (value: string, label: string): string =>
      `  <button name="vote" value="${value}"${value === chosen ? ' disabled' : ''}>${label}</button>\n`;
    const body = `<title>${options.join(' vs ')}!</title>\n<h3>${options.join(' vs ')}!</h3>\n<form method="POST">\n${button('a', options[0])}${button('b', options[1])}</form>\nProcessed by container ID ${io.spec.podName}\n`;
    return { status: 200, body };
  };
  print(out, [line('Starting gunicorn 23.0.0')]);
  return serve(call, {
    startUpUs: 700_000,
    listener: { ports: [80], http: (request) => logged(call, request, answer(request)) },
    ready: () => [line('Listening at: http://0.0.0.0:80 (1)'), line('Booting worker with pid: 7', 7)],
    end: { exitCode: 0, afterUs: 100_000, lines: () => [line('Handling signal: term'), line('Shutting down: Master')] },
  });
}

function* logged({ io, out }: ProgramCall, request: HttpRequest, asking: Waiting<HttpAnswer>): Waiting<HttpAnswer> {
  const answer = yield* asking;
  printEach(out, request, combined(io, request, answer));
  return answer;
}

/**
 * The voting app's worker, which moves votes from Redis to Postgres. Source: dockersamples/example-voting-app
 * worker/Program.cs (behavior only). Differs: the voting app's worker polls for votes once a second, not ten times.
 */
export const voteWorker = (): Image => ({
  cmd: ['dotnet', 'Worker.dll'],
  programs: { dotnet: (call) => work(call) },
  needs: { memoryBytes: mebibytes(40), cpuMillicores: 2 },
});

function* work(call: ProgramCall): ProgramMain {
  const { out, err, io } = call;
  io.onTerminate({ exitCode: 143, afterUs: 0 });
  while ((yield* query(call, TABLE)) === undefined) {
    err('Waiting for db\n');
    yield SECOND_US;
  }
  err('Connected to db\n');
  while ((yield* command(call, 'ping')) === undefined) {
    err('Waiting for redis\n');
    yield SECOND_US;
  }
  err('Connecting to redis\n');
  for (;;) {
    const [, json] = /^\$\d+\r?\n(\{.*\})/.exec((yield* command(call, 'lpop votes')) ?? '') ?? [];
    const [, voter, chosen] = /"voter_id":"([^"']*)","vote":"([^"']*)"/.exec(json ?? '') ?? [];
    if (chosen === undefined) yield SECOND_US;
    else {
      out(`Processing vote for '${chosen}' by '${voter}'\n`);
      const told = yield* query(call, `INSERT INTO votes (id, vote) VALUES ('${voter}', '${chosen}')`);
      if (told?.problem) yield* query(call, `UPDATE votes SET vote = '${chosen}' WHERE id = '${voter}'`);
    }
  }
}

/**
 * The voting app's results page. Source: dockersamples/example-voting-app result/server.js (behavior only). Differs:
 * the voting app's results are part of the HTML. The real page loads them with a script.
 */
export const voteResult = (): Image => ({
  cmd: ['node', 'server.js'],
  programs: { node: (call) => result(call) },
  needs: { memoryBytes: mebibytes(45), cpuMillicores: 1, requestCpuUs: 1_000 },
});

function result(call: ProgramCall): ProgramMain {
  const page = function* (): Waiting<HttpAnswer> {
    const told = yield* query(call, 'SELECT vote, COUNT(id) FROM votes GROUP BY vote');
    const counts = new Map((told && firstRows(told))?.map(([name, count]) => [String(name), Number(count)]));
    const [a, b] = [counts.get('a') ?? 0, counts.get('b') ?? 0];
    const share = (count: number): string => `${a + b === 0 ? '50.0' : ((100 * count) / (a + b)).toFixed(1)}%`;
    const total = a + b === 0 ? 'No votes yet' : a + b === 1 ? '1 vote' : `${a + b} votes`;
    return {
      status: 200,
      body: `<title>Cats vs Dogs -- Result</title>\n<div>Cats ${share(a)}</div>\n<div>Dogs ${share(b)}</div>\n<div id="result">${total}</div>\n`,
    };
  };
  return serve(call, {
    startUpUs: 600_000,
    listener: { ports: [80], http: () => page() },
    ready: () => ['App running on port 80'],
    end: { exitCode: 143, afterUs: 50_000 },
  });
}
