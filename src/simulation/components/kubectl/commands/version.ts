import { isStatusFailure } from '../../../apimachinery/status.ts';
import { fail, failWith } from '../errors.ts';
import { toYaml } from '../../../../yaml/index.ts';
import type { Release } from '../../../versions/index.ts';
import { bool, text } from '../arguments/flags.ts';
import type { Command } from '../command.ts';

const CLIENT = 'v1.32.4';
const SERVER = 'v1.32.13';

/** Source: kubectl cmd/version. Differs: `kubectl version` names the first API server's version, whichever one answers. */
export const version: Command = {
  name: 'version',
  flags: [bool('client'), text('output', 'o')],
  *run(session, { args, flags }) {
    if (args.length > 0) fail(`extra arguments: [${args.join(' ')}]`);
    if (!['', 'json', 'yaml'].includes(flags.text('output'))) fail("--output must be 'yaml' or 'json'");
    const { release, context } = session;
    const own = release.gitVersion === SERVER ? { ...release, gitVersion: CLIENT } : release;
    const server = context.serverRelease ?? release;
    const client = { clientVersion: info(own), kustomizeVersion: own.kustomize };
    const reply = flags.bool('client') ? undefined : (yield* session.fetch('/version')).body;
    const hasServer = !flags.bool('client') && !isStatusFailure(reply);
    const all = hasServer ? { ...client, serverVersion: info(server) } : client;
    if (flags.text('output') === 'json') session.line(JSON.stringify(all, (_, value: unknown) => value, 2));
    else if (flags.text('output') === 'yaml') session.out(toYaml(all));
    else {
      session.line(`Client Version: ${own.gitVersion}\nKustomize Version: ${own.kustomize}`);
      if (hasServer) session.line(`Server Version: ${server.gitVersion}`);
    }
    if (isStatusFailure(reply)) failWith(reply);
  },
};

/** The build information of the real binaries. */
const builds = new Map([
  [CLIENT, { gitCommit: '4cb5f0764b8d5f425645c6f433394fede34a8a26', buildDate: '2025-04-22T16:03:58Z', minor: '32+' }],
  [SERVER, { gitCommit: '', buildDate: '2025-01-01T00:00:00Z', minor: '32' }],
]);

const info = ({ gitVersion, version, goVersion }: Release): object => {
  const { minor, gitCommit, buildDate } = builds.get(gitVersion) ?? { ...builds.get(SERVER)!, minor: version.slice(2) };
  return {
    major: '1',
    minor,
    gitVersion,
    gitCommit,
    gitTreeState: 'clean',
    buildDate,
    goVersion,
    compiler: 'gc',
    platform: 'linux/amd64',
  };
};
