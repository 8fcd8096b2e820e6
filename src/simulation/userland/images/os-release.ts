/** Returns an image's `/etc/os-release`, or nothing for busybox. `name` is the last part of the repository. */
export function releaseOf(name: string, tag: string, isAlpine: boolean): Readonly<Record<string, string>> {
  if (name === 'busybox') return {};
  const number = /^\d+(\.\d+)*/.exec(tag)?.[0];
  if (isAlpine) return release('Alpine Linux', 'alpine', name === 'alpine' ? (number ?? '3.22') : '3.22', '');
  if (name === 'ubuntu') return release('Ubuntu', 'ubuntu', number ?? '24.04', ` ${number ?? '24.04'} LTS`);
  if (/^(centos|fedora|rockylinux|almalinux|amazonlinux|oraclelinux|mysql)$/.test(name)) {
    const title = { fedora: 'Fedora Linux', amazonlinux: 'Amazon Linux', mysql: 'Oracle Linux Server' }[name] ?? name;
    return release(title, name === 'mysql' ? 'ol' : name, name === 'mysql' ? '9.6' : (number ?? '9'), '');
  }
  const version = name === 'debian' ? (number ?? '13') : '12';
  const code = { '13': 'trixie', '12': 'bookworm', '11': 'bullseye', '10': 'buster' }[version.split('.')[0]] ?? 'sid';
  return release('Debian GNU/Linux', 'debian', version, ` ${version} (${code})`);
}

const release = (title: string, id: string, version: string, more: string): Readonly<Record<string, string>> => ({
  '/etc/os-release': `PRETTY_NAME="${title}${more === '' ? ` ${version}` : more}"\nNAME="${title}"\nVERSION_ID="${version}"\nID=${id}\n`,
});
