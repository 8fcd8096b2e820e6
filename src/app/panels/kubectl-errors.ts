/** Why kubectl or the API server refused an object. */
export type Reason = 'namespace' | 'kind' | 'exists' | 'missing' | 'forbidden' | 'invalid' | 'other';

/** kubectl starts each error on a new line with one of these. Other lines continue an error or are warnings. */
const ERROR_START = /^(?=Error from server|error(?::| validating| parsing)|resource mapping not found|unable to )/m;

/** The first pattern that matches an error gives its reason. */
const REASONS: readonly (readonly [Reason, RegExp])[] = [
  ['namespace', /^Error from server \(NotFound\): error when creating .*: namespaces "[^"]*" not found$/m],
  ['kind', /^resource mapping not found/],
  ['exists', /^Error from server \(AlreadyExists\)/],
  ['missing', /^Error from server \(NotFound\)/],
  ['forbidden', /^Error from server \(Forbidden\)/],
  ['invalid', /^(Error from server \((Invalid|BadRequest)\)|error(: error)? (validating|parsing))/],
];

/** Matches only valid namespace names, which are also safe to put in a command line. */
const MISSING_NAMESPACE =
  /^Error from server \(NotFound\).*: namespaces "([a-z\d](?:[a-z\d-]{0,61}[a-z\d])?)" not found$/gm;

/** How many errors kubectl printed for each reason, most frequent first. */
export function countErrors(stderr: string): readonly (readonly [reason: Reason, count: number])[] {
  const counts = new Map<Reason, number>();
  for (const error of stderr.split(ERROR_START)) {
    if (error.search(ERROR_START) !== 0) continue;
    const [reason = 'other'] = REASONS.find(([, pattern]) => pattern.test(error)) ?? [];
    counts.set(reason, (counts.get(reason) ?? 0) + 1);
  }
  return [...counts].sort(([, a], [, b]) => b - a);
}

/** How a connection to the API server ends. Some commands print it bare, after their own words. */
const NO_CONNECTION =
  /^The connection to the server \S+ was refused|^Unable to connect to the server: (?!tls)|^(error: (no objects passed to \w+|.*(?<!connect|read|write):) )?(connection refused|connection reset by peer|timeout|http2: client connection lost)$/m;
/** What the API server answers when it gets no answer from etcd. */
const NO_ETCD =
  /etcdserver: (request timed out|no leader)|Timeout: request did not complete within requested timeout|code = Unavailable desc = error reading from server/;

/** The component that a command couldn't reach, if that's why it failed. */
export const unreachableIn = (stderr: string): 'apiServer' | 'etcd' | undefined =>
  NO_CONNECTION.test(stderr) ? 'apiServer' : NO_ETCD.test(stderr) ? 'etcd' : undefined;

/** The namespaces that weren't found and that can be created, each once. */
export const missingNamespaces = (stderr: string): readonly string[] => [
  ...new Set(Array.from(stderr.matchAll(MISSING_NAMESPACE), ([, name]) => name!)),
];

/** How many objects `kubectl apply` accepted. Dry runs don't count. */
export const countApplied = (stdout: string): number => stdout.match(/ (created|configured|unchanged)$/gm)?.length ?? 0;

const LONG_CHARACTERS = 400;
const LONG_LINES = 5;
const PREVIEW_CHARACTERS = 160;

/** One line to show in place of a long message, or undefined if the message is short enough to show whole. */
export function previewOf(message: string): string | undefined {
  if (message.length <= LONG_CHARACTERS && message.split('\n').length <= LONG_LINES) return undefined;
  // When a patch fails, kubectl prints the whole patch before the reason.
  const [, reason = message] = /\nfor: "[^"\n]*": (.*)/s.exec(message) ?? [];
  const line = reason.slice(0, LONG_CHARACTERS).replace(/\s+/g, ' ');
  return line.length > PREVIEW_CHARACTERS ? `${[...line].slice(0, PREVIEW_CHARACTERS).join('')}…` : line;
}
