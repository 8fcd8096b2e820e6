import { baseName } from '../shell/world.ts';
import { type System, systemOf } from './systems.ts';

/** Programs and their package names on Debian, Alpine and Red Hat. A dash means that BusyBox already provides them. */
const table = (): string => `
  curl | curl | curl | curl
  wget | wget | - | wget
  ping | iputils-ping | - | iputils
  ps top free uptime pgrep pkill watch kill | procps | - | procps-ng
  dig host | dnsutils bind9-dnsutils bind9-host | bind-tools | bind-utils
  host | host | bind-tools | bind-utils
  nslookup | dnsutils bind9-dnsutils | - bind-tools | bind-utils
  nc | netcat-openbsd netcat-traditional netcat ncat | - | nc nmap-ncat
  telnet | telnet | busybox-extras | telnet
  ip | iproute2 | - | iproute
  ss | iproute2 | iproute2 | iproute
  ifconfig netstat route | net-tools | - | net-tools
  killall | psmisc | - | psmisc
  redis-cli | redis-tools redis | redis | redis
  psql pg_isready pg_dump | postgresql-client postgresql | postgresql-client postgresql16-client | postgresql
  mysql mysqladmin mysqldump | default-mysql-client mysql-client mariadb-client | mysql-client mariadb-client | mysql mariadb
  python3 | python3 | python3 | python3
  node | nodejs | nodejs | nodejs
  nginx | nginx | nginx | nginx
  stress | stress | stress-ng | stress
  stress-ng | stress-ng | stress-ng | stress-ng
  vim vi | vim | vim | vim
  nano | nano | nano | nano
  git | git | git | git
  jq | jq | jq | jq
  bash | bash | bash | bash
  - | ca-certificates gnupg lsb-release software-properties-common apt-transport-https tzdata locales | ca-certificates tzdata openssl | ca-certificates epel-release
`;

interface Package {
  readonly programs: readonly string[];
  readonly names: Readonly<Record<System, readonly string[]>>;
}

const listed: Package[] = [];

function packages(): readonly Package[] {
  if (listed.length === 0)
    for (const row of table().trim().split('\n')) {
      const [programs, debian, alpine, redhat] = row.split('|').map((cell) => cell.trim().split(/\s+/));
      listed.push({
        programs: programs.filter((one) => one !== '-'),
        names: { debian, alpine, redhat, busybox: ['-'] },
      });
    }
  return listed;
}

/** Returns the programs in a package, or undefined if there is no such package. */
export const programsIn = (system: System, name: string): readonly string[] | undefined => {
  const found = packages().filter(({ names }) => names[system].includes(name));
  return found.length === 0 ? undefined : found.flatMap(({ programs }) => programs);
};

/** The programs that images have in addition to those of their distribution. */
const extras: Readonly<Record<string, string>> = {
  ubuntu: 'ps top free uptime pgrep pkill watch kill',
  nginx: 'curl nginx',
  'nginx-unprivileged': 'curl nginx',
  wordpress: 'curl',
  mariadb: 'ps top free uptime pgrep pkill watch kill',
  fedora: 'curl',
  rockylinux: 'curl',
  almalinux: 'curl',
  amazonlinux: 'curl',
  oraclelinux: 'curl',
  centos: 'curl ping ps top free uptime pgrep pkill watch kill ip',
};
const whole = /^(python|node|golang|openjdk|perl)$/;
const ofWhole = 'curl wget ps top free uptime pgrep pkill watch kill git';

/** Whether an image lacks a program until a package installs it. */
export function isMissing(program: string, image: string): boolean {
  const system = systemOf(image);
  if (system === undefined) return false;
  const found = packages().find(({ programs }) => programs.includes(program));
  if (!found || found.names[system].includes('-'))
    return system === 'busybox' && /^(curl|dig|host|git|jq|nano|bash|ss)$/.test(program);
  const [name, tag = ''] = baseName(image).split('@')[0].split(':');
  const own = Object.hasOwn(extras, name) ? extras[name] : whole.test(name) && !/slim|alpine/.test(tag) ? ofWhole : '';
  // Of the Alpine variants, only nginx's installs curl.
  if (own.split(' ').includes(program) && (system !== 'alpine' || name.startsWith('nginx'))) return false;
  return !(program === 'bash' && (system !== 'alpine' || name === 'bash' || name === 'postgres'));
}

/** Whether an image has a program that its distribution leaves to a package, such as `curl` in nginx. */
export const isExtra = (program: string, image: string): boolean =>
  systemOf(image) !== undefined &&
  packages().some(({ programs }) => programs.includes(program)) &&
  !isMissing(program, image);
