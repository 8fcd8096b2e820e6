import { fail } from '../errors.ts';
import { toYaml } from '../../../../yaml/index.ts';
import { bool, text } from '../arguments/flags.ts';
import type { Command } from '../command.ts';

const CLIENT = 'v1.32.4';
const SERVER = 'v1.32.13';
const KUSTOMIZE = 'v5.5.0';

/** Source: kubectl cmd/version. */
export const version: Command = {
  name: 'version',
  flags: [bool('client'), text('output', 'o')],
  *run(session, { args, flags }) {
    if (args.length > 0) fail(`extra arguments: [${args.join(' ')}]`);
    if (!['', 'json', 'yaml'].includes(flags.text('output'))) fail("--output must be 'yaml' or 'json'");
    const client = { clientVersion: info(CLIENT), kustomizeVersion: KUSTOMIZE };
    const all = flags.bool('client') ? client : { ...client, serverVersion: info(SERVER) };
    if (flags.text('output') === 'json') return session.line(JSON.stringify(all, (_, value: unknown) => value, 2));
    if (flags.text('output') === 'yaml') return session.out(toYaml(all));
    session.line(`Client Version: ${CLIENT}\nKustomize Version: ${KUSTOMIZE}`);
    if (!flags.bool('client')) session.line(`Server Version: ${SERVER}`);
  },
};

/** The build information of the real binaries. */
const builds = new Map([
  [CLIENT, { gitCommit: '4cb5f0764b8d5f425645c6f433394fede34a8a26', buildDate: '2025-04-22T16:03:58Z', minor: '32+' }],
  [SERVER, { gitCommit: '', buildDate: '2025-01-01T00:00:00Z', minor: '32' }],
]);

const info = (gitVersion: string): object => {
  const { minor, gitCommit, buildDate } = builds.get(gitVersion)!;
  return {
    major: '1',
    minor,
    gitVersion,
    gitCommit,
    gitTreeState: 'clean',
    buildDate,
    goVersion: 'go1.23.8',
    compiler: 'gc',
    platform: 'linux/amd64',
  };
};
