import type { ContainerCall } from './call.ts';

/** `id`, `id -u`, `id -gn`, `id -G`. Names come from the container's /etc/passwd and /etc/group. */
export function id({ words, out, io }: ContainerCall): number {
  const { uid, gid, groups } = io.identity();
  const nameIn = (file: string, number: number): string | undefined =>
    (io.files.read(file) ?? '')
      .split('\n')
      .map((line) => line.split(':'))
      .find((entry) => entry[2] === String(number))?.[0];
  const shown = (file: string, number: number): string => {
    const name = nameIn(file, number);
    return name === undefined ? String(number) : `${number}(${name})`;
  };
  const options = words.slice(1).join('').replaceAll('-', '');
  const [user, group] = ['/etc/passwd', '/etc/group'];
  const one = (file: string, number: number): string =>
    (options.includes('n') ? nameIn(file, number) : undefined) ?? String(number);
  if (options.includes('u')) out(`${one(user, uid)}\n`);
  else if (options.includes('G')) out(`${groups.map((number) => one(group, number)).join(' ')}\n`);
  else if (options.includes('g')) out(`${one(group, gid)}\n`);
  else
    out(
      `uid=${shown(user, uid)} gid=${shown(group, gid)} groups=${groups.map((number) => shown(group, number)).join(',')}\n`,
    );
  return 0;
}
