import { kubeglassNote, notSimulatedNote } from '../../contracts/support.ts';
import type { Process } from '../../engine/index.ts';
import { ALPHABET, apr1 } from '../ingress-nginx/apr1.ts';
import type { ToolCall } from '../tools/call.ts';
import { type Options, optionsOf } from '../tools/options.ts';
import { ask, VISIBLE_PASSWORD } from '../tools/prompt.ts';
import { htpasswdSupport } from './htpasswd-support.ts';

const USAGE = `Usage:
\thtpasswd [-cimBpDv] passwordfile username
\thtpasswd -b[cmBpDv] passwordfile username password
\thtpasswd -n[imBp] username
\thtpasswd -nb[mBp] username password
`;
const EXIT = { file: 1, usage: 2, mismatch: 3, tooLong: 5, user: 6, invalidFile: 7 } as const;
const MAX_LENGTH = 255;

const fail = ({ err }: ToolCall, reason: keyof typeof EXIT, message: string): number => (
  err(`htpasswd: ${message}\n`),
  EXIT[reason]
);

/** Returns an exit code if the password can't be read, or was repeated wrongly. */
function* readPassword(call: ToolCall, options: Options): Process<string | number> {
  if (options.has('i')) return (yield* ask(call, '')) ?? fail(call, 'file', 'Unable to read from stdin.');
  if (call.input.isTerminal) call.err(`${kubeglassNote(VISIBLE_PASSWORD)}\n`);
  const password = yield* ask(call, options.has('v') ? 'Enter password: ' : 'New password: ');
  if (password !== undefined && (options.has('v') || password === (yield* ask(call, 'Re-type new password: '))))
    return password;
  return fail(call, 'mismatch', 'password verification error');
}

function hashOf({ world, err }: ToolCall, options: Options, password: string): string {
  if (!options.has('p')) return apr1(password, Array.from({ length: 8 }, () => ALPHABET[world.random(64)]).join(''));
  err('Warning: storing passwords as plain text might just not work on this platform.\n');
  return password;
}

function verify({ err }: ToolCall, line: string, password: string): number {
  const [user, hash] = line.trim().split(':');
  if (!hash.startsWith('$apr1$'))
    return (err(`${notSimulatedNote('this kind of hash', 'only $apr1$ passwords can be verified')}\n`), 1);
  if (apr1(password, hash.split('$')[2]) !== hash) return (err('password verification failed\n'), EXIT.mismatch);
  return (err(`Password for user ${user} correct.\n`), 0);
}

/** Manages a password file for basic authentication. */
export function* htpasswd(call: ToolCall): Process<number> {
  const { err, files } = call;
  // A prompt would take the commands that follow it, and -c would replace a file.
  if (call.world.leniency?.misreadsMinikube)
    return (err('htpasswd: this session was saved before it was simulated. Start a new cluster to use it.\n'), 127);
  const { options, rest } = optionsOf(call.words, 'Cr', [], true);
  const flags = [...options.keys()].map((name) => `-${name}`);
  if (flags.filter((flag) => /^-[cnvD]$/.test(flag)).length > 1)
    return fail(call, 'usage', 'only one of -c -n -v -D may be specified');
  const operands = options.has('n') ? ['', ...rest] : rest;
  if (htpasswdSupport.undeclared(flags).length > 0 || operands.length !== (options.has('b') ? 3 : 2))
    return (err(USAGE), EXIT.usage);
  for (const note of htpasswdSupport.notes(flags)) err(`${note}\n`);
  const [file, user] = operands;
  if (user.includes(':')) return fail(call, 'user', "username contains illegal character ':'");
  const text = options.last('c', 'n') ? '' : files.read(call.path(file));
  if (text === undefined) return fail(call, 'file', `cannot modify file ${file}; use '-c' to create it`);
  const password = options.has('D') ? '' : (operands.at(2) ?? (yield* readPassword(call, options)));
  if (typeof password === 'number') return password;
  if (password.length > MAX_LENGTH) return fail(call, 'tooLong', 'password too long');
  if (options.has('n')) return (call.out(`${user}:${hashOf(call, options, password)}\n\n`), 0);
  const lines = text === '' ? [] : text.replace(/\n$/, '').split('\n');
  if (lines.some((line) => !/^\s*(#|$)|:/.test(line)))
    return fail(call, 'invalidFile', `The file ${file} does not appear to be a valid htpasswd file.`);
  const isUser = (line: string): boolean => line.startsWith(`${user}:`);
  const old = lines.find(isUser);
  if (!old && options.last('D', 'v')) return (err(`User ${user} not found\n`), options.has('v') ? EXIT.user : 0);
  if (options.has('v')) return verify(call, old!, password);
  const entry = options.has('D') ? [] : [`${user}:${hashOf(call, options, password)}`];
  const next = old ? lines.flatMap((line) => (isUser(line) ? entry : line)) : [...lines, ...entry];
  if (files.write(call.path(file), next.map((line) => `${line}\n`).join(''), false) !== undefined)
    return fail(call, 'file', `cannot create file ${file}`);
  err(`${options.has('D') ? 'Deleting' : old ? 'Updating' : 'Adding'} password for user ${user}\n`);
  return 0;
}
