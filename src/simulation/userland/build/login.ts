import { decodeBase64, encodeBase64 } from '../../apimachinery/base64.ts';
import { kubeglassNote } from '../../contracts/support.ts';
import type { Process } from '../../engine/index.ts';
import { readAll } from '../shell/streams.ts';
import type { ToolCall } from '../tools/call.ts';
import { type Options, optionsOf } from '../tools/options.ts';
import { ask, VISIBLE_PASSWORD } from '../tools/prompt.ts';
import { loginFlagSupport } from './support.ts';

const DOCKER_HUB = 'https://index.docker.io/v1/';
const VALUED_FLAGS = ['username', 'password', 'authfile', 'compat-auth-file', 'cert-dir', 'secret'];

type Auths = Readonly<Record<string, { readonly auth?: unknown } | null | undefined>>;

interface Request {
  readonly options: Options;
  /** The registry's key in `auths`. */
  readonly registry: string;
  readonly path: string;
  readonly config: { readonly auths?: Auths };
}

export const isPodman = ({ words }: ToolCall): boolean => /(podman|buildah)$/.test(words[0]);

const fail = (call: ToolCall, message: string): number => (call.err(`${message}\n`), isPodman(call) ? 125 : 1);

const valueOf = (options: Options, ...names: readonly string[]): string | undefined => {
  const [name, value] = options.all(...names).at(-1) ?? [];
  return name?.length === 1 ? value?.replace(/^=/, '') : value;
};

/** Differs: `podman login` writes `~/.config/containers/auth.json` unless `XDG_RUNTIME_DIR` is set. */
function pathOf(call: ToolCall, options: Options): string {
  const variable = (name: string): string => call.variables.get(name) ?? '';
  if (!isPodman(call)) return `${variable('DOCKER_CONFIG') || `${variable('HOME')}/.docker`}/config.json`;
  const usual = `${variable('XDG_RUNTIME_DIR') || `${variable('HOME')}/.config`}/containers/auth.json`;
  return valueOf(options, 'authfile', 'compat-auth-file') || variable('REGISTRY_AUTH_FILE') || usual;
}

/** Reads the command line and the stored credentials. Returns an exit code if there is nothing more to do. */
function requestOf(call: ToolCall): Request | number {
  const { options, rest } = optionsOf(call.words.slice(1), 'up', VALUED_FLAGS);
  const command = call.words.slice(0, 2).join(' ');
  for (const name of options.keys()) {
    const flag = name.length === 1 ? `-${name}` : `--${name}`;
    const { status, note } = loginFlagSupport.check(flag);
    const isForeign = !isPodman(call) && !/^(u|username|p|password(-stdin)?|help|insecure-registry)$/.test(name);
    if (status === 'unknown' || isForeign) return (call.err(`unknown flag: ${flag}\n`), 125);
    if (note) return fail(call, note);
  }
  const flags = call.words[1] === 'login' ? ' [-u USER] [-p PASSWORD | --password-stdin]' : '';
  if (options.has('help')) return (call.out(`Usage:  ${command}${flags} [REGISTRY]\n`), 0);
  if (rest.length > 1) return fail(call, `"${command}" requires at most 1 argument.`);
  const [host] = (rest[0] || 'docker.io').replace(/^https?:\/\//, '').split('/');
  const hub = isPodman(call) ? 'docker.io' : DOCKER_HUB;
  const path = call.path(pathOf(call, options));
  try {
    const config = { ...(JSON.parse(call.files.read(path)?.trim() || '{}') as object) };
    return { options, registry: /^(index\.)?docker\.io$/.test(host) ? hub : host, path, config };
  } catch {
    return fail(call, `Error: ${path} isn't valid JSON. Fix it or delete it.`);
  }
}

function save(call: ToolCall, { path, config }: Request, auths: Auths, done: string): number {
  for (const { index } of path.matchAll(/(?<=.)\//g)) call.files.makeDirectory(path.slice(0, index));
  const problem = call.files.write(path, JSON.stringify({ ...config, auths }, null, '\t'), false);
  if (problem !== undefined) return fail(call, `Error saving credentials: open ${path}: ${problem.toLowerCase()}`);
  call.files.change(path, { mode: 0o600 });
  return (call.out(`${done}\n`), 0);
}

/** Returns `USER:PASSWORD`, or an exit code. Source: docker/cli v29 cli/command/registry/login.go (behavior only). */
function* credentialsOf(call: ToolCall, options: Options): Process<string | number> {
  let [user, password] = [valueOf(options, 'u', 'username'), valueOf(options, 'p', 'password')];
  const isCurrent = !isPodman(call) && !call.world.leniency?.misreadsLoginFlags;
  const isDash = isCurrent && password === '-';
  if (isCurrent && (user === '' || password === ''))
    return fail(call, `${user === '' ? 'username' : 'password'} is empty`);
  if (isDash || options.has('password-stdin')) {
    if (password && !isDash)
      return fail(call, 'conflicting options: cannot specify both --password and --password-stdin');
    if (!user && isPodman(call)) return fail(call, 'Must provide --username with --password-stdin');
    if (!user) return fail(call, 'the --password-stdin option requires --username to be set');
    password = (yield* readAll(call.input)).replace(/\r?\n$|\r$/, '');
    if (password.trim() === '') return fail(call, 'password is empty');
  } else if (password && !isPodman(call))
    call.err('WARNING! Using --password via the CLI is insecure. Use --password-stdin.\n');
  if (!(user && password) && !call.input.isTerminal)
    return fail(call, 'error: cannot perform an interactive login from a non-TTY device');
  user ||= (yield* ask(call, 'Username: '))?.trim();
  if (!user) return fail(call, 'error: username is required');
  password ||= yield* ask(call, 'Password: ');
  return password ? `${user}:${password}` : fail(call, 'error: password is required');
}

/** Stores credentials in the format of an image pull Secret. Differs: `docker login` accepts any credentials. */
export function* login(call: ToolCall): Process<number> {
  const request = requestOf(call);
  if (typeof request === 'number') return request;
  const { options, registry, config, path } = request;
  const stored = config.auths?.[registry]?.auth;
  const user = typeof stored === 'string' && stored ? decodeBase64(stored).split(':')[0] : undefined;
  if (options.has('get-login'))
    return user === undefined ? fail(call, `Error: not logged into ${registry}`) : (call.out(`${user}\n`), 0);
  call.err(`${kubeglassNote(`no credentials are checked. They're only written to ${path}. ${VISIBLE_PASSWORD}`)}\n`);
  const done = isPodman(call) ? 'Login Succeeded!' : 'Login Succeeded';
  if (user !== undefined && !options.last('u', 'username', 'p', 'password', 'password-stdin'))
    return (call.err(`Authenticating with existing credentials... [Username: ${user}]\n`), call.out(`${done}\n`), 0);
  const credentials = yield* credentialsOf(call, options);
  if (typeof credentials === 'number') return credentials;
  return save(call, request, { ...config.auths, [registry]: { auth: encodeBase64(credentials) } }, done);
}

export function logout(call: ToolCall): number {
  const request = requestOf(call);
  if (typeof request === 'number') return request;
  const { options, registry, config } = request;
  if (options.last('a', 'all')) return save(call, request, {}, 'Removed login credentials for all registries');
  const { [registry]: stored, ...others } = config.auths ?? {};
  if (!stored && isPodman(call)) return fail(call, `Error: not logged into ${registry}`);
  return save(call, request, others, `${isPodman(call) ? 'Removed' : 'Removing'} login credentials for ${registry}`);
}
