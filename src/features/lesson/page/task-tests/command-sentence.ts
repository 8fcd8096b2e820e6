import { matchesText } from '../../logic/conditions/history.ts';
import { differenceOf, literalOf } from '../../logic/conditions/near-miss.ts';
import type { TestStep } from '../../logic/schema.ts';
import type { Connection, Mismatch } from '../../logic/task-tests/result.ts';
import { differenceSentence, fact, fallback, quote, type Sentence, type Translate } from './sentence.ts';

type CommandMismatch = Extract<Mismatch, { command: string }>;
export type Wanted = Pick<Extract<TestStep, { run: string }>, 'output' | 'exitCode' | 'fails'>;

const MAX_ERROR_LENGTH = 130;
const NOISE = /^(command terminated with exit code|Defaulted container|Warning:|pod \S+ terminated|[EWI]\d{4} )/;
/** `kubectl exec` can deliver a program's errors on standard output. */
const ERROR_WORDS = /^(wget|nc|curl): |\b(error|can't|cannot|could not|no such|not found|denied|refused|timed out)\b/i;
/** These turn newlines into spaces, or move them. */
const MOVES_WHITESPACE = /\|\s*(tr|xargs|sort|paste)\b|echo \$\(/;
/** `curl -s` reports an error only by its exit code. */
const CURL_ERRORS = { 6: 'unresolved', 7: 'refused', 22: 'httpError', 28: 'timedOut' } as const;

const linesOf = (text: string): string[] =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && !NOISE.test(line));

/** The last error message, without the parts that only a program needs. */
function errorOf(text: string): string | undefined {
  const lines = linesOf(text);
  const message = (lines.findLast((line) => ERROR_WORDS.test(line)) ?? lines.at(-1))
    ?.replace(/^(Error from server( \(\w+\))?: |error: |curl: \(\d+\) |wget: |\* )(error when \w+ "[^"]*": )?/i, '')
    .replace(/ \((e\.g\. .*)?regex used for validation.*/, '')
    .replace(/ in API group "[^"]*"/, '');
  if (message === undefined || message.length <= MAX_ERROR_LENGTH) return message;
  // A wrapped error of the operating system has its cause at the end.
  return /[^:]+: (no such file|executable file not found|permission denied)[^:]*/.exec(message)?.[0] ?? message;
}

function errorFact(error: string, t: Translate): Sentence {
  const [, user, verb = '', resource = '', namespace = ''] =
    /User "(.+?)" cannot (\w+) resource "(.+?)"(?: in the namespace "(.+?)")?/.exec(error) ?? [];
  if (!user) return fact(t('says.error', { error: quote(error, Infinity) }));
  const values = { user: quote(user), permission: quote(`${verb} ${resource}`), namespace: quote(namespace) };
  return fact(t(namespace ? 'says.forbiddenIn' : 'says.forbidden', values));
}

function connectionFact({ pod, namespace, labels, to, port, isOpen }: Connection, t: Translate): Sentence {
  const filters = Object.entries(labels)
    .filter(([key]) => !key.startsWith('topology.kubernetes.io/'))
    .map((label) => quote(label.join('=')))
    .join(', ');
  const from = filters ? t('filter.list', { objects: quote(pod), filters }) : quote(pod);
  return fact(
    t(isOpen ? 'says.reached' : 'says.notReached', { from, namespace: quote(namespace), to: quote(to), port }),
  );
}

/** The part of an output to show beside the expected text. Undefined if the output is long and has no such part. */
function excerptOf(output: string, expected = ''): string | undefined {
  const lines = linesOf(output);
  const label = /^[^:=]+[:=]/.exec(expected)?.[0];
  const part =
    lines.find((line) => (label && line.startsWith(label)) || line.startsWith('HTTP/')) ??
    /<title>(.+?)<\/title>/.exec(output)?.[1];
  return part ?? (lines.length <= 5 ? lines.join('\n') : undefined);
}

function nearMissSentence(mismatch: CommandMismatch, expected: string, t: Translate): Sentence | undefined {
  const { command, output, stdout = output, stored = [] } = mismatch;
  // A command ends its own output with a newline.
  const printed = stdout.replace(/\r?\n$/, '');
  const isMoved = MOVES_WHITESPACE.test(command);
  const parts = printed.split(isMoved ? /[ \n]/ : '\n').filter(Boolean);
  const differences = parts.filter((part) => part !== expected).map((part) => differenceOf(expected, part));
  const inPart = differences.every(Boolean) ? differences[0] : undefined;
  const difference = inPart ?? differenceOf(expected, printed);
  if (!difference) return undefined;
  const isUnclear = isMoved && !inPart && 'place' in difference;
  const source = stored.find(
    ({ difference: other }) => other && (isUnclear ? 'place' in other : other.kind === difference.kind),
  );
  if (source) {
    const subject = t('subject.entry', {
      key: quote(source.key),
      kind: t(`subject.${source.kind}`),
      name: quote(source.name),
    });
    return differenceSentence(source.difference!, subject, expected, t);
  }
  const { text } = isUnclear
    ? { text: t('difference.around', { expected: quote(expected) }) }
    : differenceSentence(difference, t('subject.output'), expected, t);
  // Once the stored value is right, the lesson's own guess, such as a missing restart, is likely again.
  return { text, role: stored.some((entry) => !entry.difference) ? 'fact' : 'cause' };
}

/** Names the URL or the file that a simple command prints. */
function outputName(command: string, t: Translate): string {
  const [, file] = /^(?:kubectl exec [^|&;]* -- )?cat ([~/]\S+)$/.exec(command) ?? [];
  if (file) return t('subject.file', { file: quote(file) });
  const [, host, path] = /^curl [^|&;]*-H Host:(\S+)[^|&;]* [\w.:-]+(\/\S*)$/.exec(command) ?? [];
  return host ? t('subject.response', { url: quote(host + path!) }) : t('subject.output');
}

function outputSentence(mismatch: CommandMismatch, pattern: string, t: Translate): Sentence {
  const literal = literalOf(pattern);
  const nearMiss = literal && nearMissSentence(mismatch, literal, t);
  if (nearMiss) return nearMiss;
  const error = !mismatch.stdout?.trim() && errorOf(mismatch.stderr ?? '');
  if (error) return errorFact(error, t);
  const excerpt = excerptOf(mismatch.output, literal);
  const values = {
    subject: outputName(mismatch.command, t),
    found: quote(excerpt ?? '', 300),
    expected: quote(literal ?? ''),
  };
  if (excerpt === '') return fact(t(literal ? 'says.emptyBut' : 'says.empty', values));
  const isMissing = literal !== undefined && !mismatch.output.includes(literal);
  const isWhole = literal !== undefined && /^(\^|\\A)[^(]*(\([^)]*\)\?[^(]*)?(\$|\\z)$/.test(pattern);
  if (excerpt === undefined)
    return isMissing || isWhole
      ? fact(t(isMissing ? 'says.lacks' : 'says.only', values))
      : fallback(t('says.otherOutput'));
  return fact(t(isWhole ? 'says.value' : isMissing ? 'says.without' : 'says.wrong', values));
}

/** For `kubectl auth can-i`, the permission that it asks about. */
function permissionOf(command: string): string | undefined {
  const [, permission] =
    /^kubectl auth can-i ([a-z]+ [\w./-]+(?: --subresource=\w+)?(?: -n [\w-]+)?)[^|&;\n]*$/.exec(command) ?? [];
  return permission && quote(permission);
}

/** For a command that should have failed. */
function successSentence({ command, output, connection }: CommandMismatch, t: Translate): Sentence {
  const permission = permissionOf(command);
  if (permission) return fact(t('says.allowed', { permission }));
  const line = linesOf(output)[0]?.replace(/\s+/g, ' ');
  if (line && line !== 'yes' && /\|\s*grep /.test(command)) return fact(t('says.unwantedLine', { found: quote(line) }));
  if (connection?.isOpen) return connectionFact(connection, t);
  if (/\b(nc|curl|wget) /.test(command)) return fallback(t('says.connected'));
  return fallback(t('says.succeeded', { command: quote(command) }));
}

function errorSentence({ command, exitCode, output, stderr = output }: CommandMismatch, t: Translate): Sentence {
  const permission = permissionOf(command);
  if (permission && /^no\b/m.test(output)) return fact(t('says.denied', { permission }));
  const error = errorOf(stderr) ?? (ERROR_WORDS.test(output) && errorOf(output));
  if (error) return errorFact(error, t);
  const known = /\bcurl /.test(command)
    ? CURL_ERRORS[exitCode as keyof typeof CURL_ERRORS]
    : /\bnc /.test(command) && 'refused';
  if (known) return fact(t(`says.${known}`));
  const last = errorOf(output);
  const [, variable] = /^[^|&;]*\bprintenv (\w+)$/.exec(command) ?? [];
  if (variable && !last) return fact(t('says.noVariable', { name: quote(variable) }));
  return fallback(last ? t('says.failedAfter', { found: quote(last) }) : t('says.commandFailed'));
}

/** What a test's command did instead of what was `wanted`, whose values must be filled in. */
export function commandSentence(mismatch: CommandMismatch, wanted: Wanted, t: Translate): Sentence {
  const { exitCode, output } = mismatch;
  if (exitCode === undefined) return fact(t('says.noEnd'));
  if (exitCode === 0 && (wanted.exitCode ?? wanted.fails)) return successSentence(mismatch, t);
  if (mismatch.connection?.isOpen === false && exitCode !== 0 && !(wanted.exitCode ?? wanted.fails))
    return connectionFact(mismatch.connection, t);
  const endsRight = wanted.fails || exitCode === (wanted.exitCode ?? 0);
  return endsRight && wanted.output && !matchesText(wanted.output, output)
    ? outputSentence(mismatch, wanted.output, t)
    : errorSentence(mismatch, t);
}
