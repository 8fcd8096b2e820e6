import { type ContainerCall, type ContainerTool, instant } from './call.ts';

const says = (print: (text: string) => void, text: string, code: number): number => (print(text), code);

/** `iptables-save -t nat`: all tables, or one. */
function iptablesSave({ words, out, io }: ContainerCall): number {
  const at = words.indexOf('-t');
  const tables = io
    .tables('iptables-save')
    .split(/(?<=^COMMIT)\n/m)
    .filter(Boolean);
  const wanted = at < 0 ? tables : tables.filter((table) => table.startsWith(`*${words[at + 1]}\n`));
  return says(out, wanted.map((table) => `${table}\n`).join(''), 0);
}

/** `nft list ruleset`, `nft list table ip kube-proxy`, `nft list chain ip kube-proxy services`, `nft list tables`. */
function nft({ words, out, err, io }: ContainerCall): number {
  const [, verb, what, family = '', table = '', name] = words.filter((word) => !word.startsWith('-'));
  const text = io.tables('nft');
  if (verb !== 'list') return says(err, `nft ${verb ?? ''}: only list is modelled\n`, 1);
  if (what === 'ruleset') return says(out, text && `${text}\n`, 0);
  if (what === 'tables') return says(out, text && 'table ip kube-proxy\n', 0);
  const found = text.startsWith(`table ${family} ${table} {`)
    ? what === 'table'
      ? text
      : objectIn(text, `${what} ${name}`)
    : undefined;
  if (found !== undefined) return says(out, `${found}\n`, 0);
  const line = words.slice(1).join(' ');
  const wrong = name ?? table;
  return says(
    err,
    `Error: No such file or directory\n${line}\n${' '.repeat(Math.max(0, line.lastIndexOf(wrong)))}${'^'.repeat(Math.max(1, wrong.length))}\n`,
    1,
  );
}

/** Extracts one chain, set or map, wrapped in its table's braces. */
function objectIn(text: string, head: string): string | undefined {
  const from = text.indexOf(`\t${head} {\n`);
  return from < 0
    ? undefined
    : `${text.slice(0, text.indexOf('\n'))}\n${text.slice(from, text.indexOf('\n\t}', from) + 3)}\n}`;
}

function ipvsadm({ words, out, err, io }: ContainerCall): number {
  const text = io.tables('ipvsadm');
  if (text === '')
    return says(
      err,
      "Can't initialize ipvs: Protocol not available\nAre you sure that IP Virtual Server is built in the kernel or as module?\n",
      1,
    );
  if (words.length > 1 && !words.slice(1).every((word) => /^(-[Lln]+|--list|--numeric)$/.test(word)))
    return says(err, 'ipvsadm: only -Ln is modelled\n', 2);
  return says(out, `${text}\n`, 0);
}

/** `ipset list`, `ipset list KUBE-CLUSTER-IP`. */
function ipset({ words: [, verb, name], out, err, io }: ContainerCall): number {
  if (verb !== 'list' && verb !== '-L') return says(err, 'ipset: only list is modelled\n', 2);
  const sets = io.tables('ipset').split('\n\n').filter(Boolean);
  const wanted = name === undefined ? sets : sets.filter((set) => set.startsWith(`Name: ${name}\n`));
  if (name !== undefined && wanted.length === 0)
    return says(err, 'ipset v7.19: The set with the given name does not exist\n', 1);
  return says(out, wanted.map((set) => `${set}\n`).join('\n'), 0);
}

/** Returns a pod's routing table. Its default route is the node's bridge. */
function routes(ip: string): string {
  const net = ip.split('.').slice(0, 3).join('.');
  return `default via ${net}.1 dev eth0\n${net}.0/24 dev eth0 scope link  src ${ip}\n`;
}

/** `ip address`, `ip a show kube-ipvs0`. */
function ip({ words, out, err, io }: ContainerCall): number {
  const [, object = '', ...rest] = words.filter((word) => !word.startsWith('-'));
  if (object !== '' && 'route'.startsWith(object)) return says(out, routes(io.ip), 0);
  if (object === '' || !'address'.startsWith(object))
    return says(err, `ip ${object}: only address and route are modelled\n`, 1);
  const device = rest.filter((word) => word !== 'show' && word !== 'dev' && word !== 'list')[0];
  const lasting = '       valid_lft forever preferred_lft forever';
  const devices = [
    `lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN group default qlen 1000\n    inet 127.0.0.1/8 scope host lo\n${lasting}`,
    `eth0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP group default\n    inet ${io.ip}/${io.ip.startsWith('172.') ? 16 : 24} scope global eth0\n${lasting}`,
    ...[io.tables('ip')].filter(Boolean),
  ].map((text, i) => `${i + 1}: ${text}\n`);
  const shown = device === undefined ? devices : devices.filter((text) => text.includes(`: ${device}: `));
  return shown.length > 0 ? says(out, shown.join(''), 0) : says(err, `Device "${device}" does not exist.\n`, 1);
}

/** Tools that inspect a machine's networking. Only network debugging images have them. */
export const packetTools: ReadonlyMap<string, ContainerTool> = new Map<string, ContainerTool>([
  ['iptables-save', instant(iptablesSave)],
  ['nft', instant(nft)],
  ['ipvsadm', instant(ipvsadm)],
  ['ipset', instant(ipset)],
  ['ip', instant(ip)],
]);
