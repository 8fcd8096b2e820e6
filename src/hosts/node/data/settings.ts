/** Combines a command line with the one that a data directory was last used with. */
import { createHash, randomBytes } from 'node:crypto';
import type { ServeOptions } from '../options.ts';
import type { Saved } from './records.ts';

/** What a journal records of the command line. */
export interface Settings {
  /** The flags that created the directory's first cluster. */
  readonly clusterFlags: Readonly<Record<string, string>>;
  readonly host: string;
  readonly port: number;
  readonly tls: boolean;
  readonly class: boolean;
  /** Tells whether `--token` has changed. Absent if the server had no token, or only that of its class. */
  readonly tokenDigest?: string;
}

const digestOf = (token: string): string => createHash('sha256').update(`data ${token}`).digest('hex').slice(0, 4);

/** The admin token that was generated for the directory. It's used when there is no `--token`. */
const ownToken = ({ values }: Saved): string =>
  (values.get('class.token') as string | undefined) ?? randomBytes(18).toString('base64url');

export function settingsOf(options: ServeOptions, port: number, before: Settings | undefined): Settings {
  const { host, token, tls = false, data } = options;
  return {
    clusterFlags: before?.clusterFlags ?? data?.clusterFlags ?? {},
    host,
    port,
    tls,
    class: options.class === true,
    ...(token === undefined ? {} : { tokenDigest: digestOf(token) }),
  };
}

/**
 * The options for continuing a saved session. The flags that created it may be repeated or left out. Throws an Error
 * that says what to do if they differ. A session that ever required a token always does.
 */
export function resumedOptions(options: ServeOptions, saved: Saved, before: Settings): ServeOptions {
  const { session, clock } = saved;
  const { clusterFlags = {}, hasPort, hasSpeed } = options.data ?? {};
  for (const [name, value] of Object.entries(clusterFlags)) {
    const first = before.clusterFlags[name];
    if (value === first) continue;
    const origin = first === undefined ? `without --${name}` : `with --${name} ${first}`;
    throw new Error(
      `already has a session, which was started ${origin}. To continue it, remove --${name}. To start a new one, choose another directory`,
    );
  }
  return {
    ...options,
    token: options.token ?? (before.class || before.tokenDigest !== undefined ? ownToken(saved) : undefined),
    session: session ?? options.session,
    port: hasPort ? options.port : before.port,
    preferredPort: before.port,
    speed: hasSpeed ? options.speed : (clock?.speed ?? options.speed),
  };
}

/** Says which changes to the command line lock out existing clients. */
export function accessWarnings(before: Settings, now: Settings, saved: Saved): readonly string[] {
  const own = digestOf(ownToken(saved));
  const kubeconfigs = "so existing kubeconfigs won't work";
  const warnings = [
    before.port !== now.port && `used --port ${before.port}, ${kubeconfigs} and browsers must sign in again`,
    before.tls !== now.tls && `${before.tls ? 'used' : "didn't use"} --tls, ${kubeconfigs}`,
    before.host !== now.host && `used --host ${before.host}, so clients may need a new address`,
    before.class && !now.class && 'used --class. The students are still saved; add --class to let them in',
    (before.tokenDigest ?? own) !== (now.tokenDigest ?? own) &&
      "had a different token, so the admin's existing kubeconfigs and cookies may not work",
  ];
  return warnings.filter((warning) => warning !== false).map((warning) => `the previous server ${warning}`);
}
