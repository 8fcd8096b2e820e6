import type { Actor } from '../../engine/index.ts';
import { imageOf } from '../images/find.ts';
import { baseName } from '../shell/world.ts';
import { TerminalWorld } from '../terminal/terminal-world.ts';
import { accountsIn, idOf } from '../tools/accounts.ts';
import { baseProgramsOf } from '../tools/base-programs.ts';
import { instant, type Tool, type ToolCall } from '../tools/call.ts';
import { optionsOf } from '../tools/options.ts';
import { isExtra, isMissing } from '../tools/packages.ts';
import { systemOf } from '../tools/systems.ts';
import { sharedTools } from '../tools/shared.ts';
import type { BuildFiles } from './build-files.ts';

/** The base images whose programs are all known. */
const PLAIN_IMAGE = /\/library\/(alpine|busybox|debian|ubuntu|nginx)[:@]/;
const PACKAGE_MANAGER = /^(apk|apt|apt-get|dnf|yum)$/;
const FIRST_ID = 1_000;

/** Where `RUN` runs. A program that the image may have, but that isn't simulated, is skipped and counts as a success. */
export class BuildWorld extends TerminalWorld {
  readonly skipped = new Set<string>();
  override readonly isGnu: boolean;
  readonly hasDash: boolean;
  private readonly base: string;
  /** Whether an earlier step may have added programs and accounts. */
  private readonly wasSkipped: boolean;

  constructor(actor: Actor, files: BuildFiles, base: string, wasSkipped: boolean, print: (text: string) => void) {
    super(actor, { hostname: 'buildkitsandbox', user: 'root', home: '/root' }, files, sharedTools, () => {}, print);
    const system = systemOf(base);
    this.isGnu = system !== 'alpine' && system !== 'busybox';
    this.hasDash = system === 'debian';
    this.base = base;
    this.wasSkipped = wasSkipped;
  }

  get hasSkipped(): boolean {
    return this.wasSkipped || this.skipped.size > 0;
  }

  knowsAccounts(): boolean {
    return !this.hasSkipped && PLAIN_IMAGE.test(this.base);
  }

  override explainMissing(): undefined {}

  override find(path: string): Tool | undefined {
    const name = baseName(path);
    const skip = instant(() => (this.skipped.add(path), 0));
    if (this.leniency?.ignoresBuildErrors) return super.find(path) ?? skip;
    if (path.includes('/') && !/^\/(usr\/)?s?bin\//.test(path)) {
      // A script that the build added runs. Any other file may be the base image's, or a skipped program's.
      const mayExist = this.hasSkipped || (path.startsWith('/') && !PLAIN_IMAGE.test(this.base));
      return mayExist && !this.isAdded(name) ? skip : undefined;
    }
    if (!this.mayHave(name)) return undefined;
    if (/^(adduser|useradd|addgroup|groupadd)$/.test(name)) return instant(addAccount);
    return super.find(path) ?? skip;
  }

  private isAdded(name: string): boolean {
    return (this.files as BuildFiles).all().some(({ path }) => baseName(path) === name);
  }

  private mayHave(name: string): boolean {
    const { base } = this;
    if (baseProgramsOf(base).includes(name) || isExtra(name, base)) return true;
    if (PACKAGE_MANAGER.test(name)) return systemOf(base) === undefined;
    if (this.hasSkipped || !PLAIN_IMAGE.test(base) || this.isAdded(name)) return true;
    return Object.hasOwn(imageOf(base).programs ?? {}, name) || (sharedTools.has(name) && !isMissing(name, base));
  }
}

/** Adds a user or a group, so that `USER` and `chown` can name it. Only its name and IDs are recorded. */
function addAccount({ words, files, world }: ToolCall): number {
  const isGroup = baseName(words[0]).includes('group');
  const long = ['uid', 'gid', 'home', 'home-dir', 'shell', 'gecos', 'comment', 'ingroup', 'groups'];
  const { options, rest } = optionsOf(words, 'ugGhdskc', long);
  // With two names, `adduser` adds an existing user to a group.
  if (rest.length !== 1) return 0;
  const [name] = rest;
  const taken = accountsIn(world, isGroup ? 'group' : 'passwd').map((row) => Number(row[2]));
  let free = FIRST_ID;
  while (taken.includes(free)) free++;
  const id = (isGroup ? (options.get('g') ?? options.get('gid')) : (options.get('u') ?? options.get('uid'))) ?? free;
  const primary = ['ingroup', 'gid', 'g', 'G'].map((option) => options.get(option)).find(Boolean) ?? name;
  const gid = isGroup ? undefined : idOf(world, 'group', primary);
  if (gid === undefined) void files.write('/etc/group', `${name}:x:${id}:\n`, true);
  if (!isGroup) void files.write('/etc/passwd', `${name}:x:${id}:${gid ?? id}::/home/${name}:/bin/sh\n`, true);
  return 0;
}
