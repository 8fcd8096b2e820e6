const PACKAGES = 'use the programs that `help` lists, or run an image that has the one you need with `kubectl run`';

const alternatives: ReadonlyMap<string, string> = new Map([
  ['helm', 'run `helm template` on your computer and apply its output here, or use real helm with `kubeglass serve`'],
  ['git', 'clone the repository on your computer and paste the files you need into `vi FILE`'],
  ['yq', "select fields with kubectl's `-o jsonpath=...`, or change a file with `vi FILE`"],
  ['sudo', 'run the command without it'],
  ...['openssl', 'ssh-keygen', 'cfssl'].map(
    (name) => [name, 'create a throwaway key or certificate on your computer and paste it into `vi FILE`'] as const,
  ),
  ...'apt apt-get dpkg yum dnf apk snap brew pip pip3 npm'.split(' ').map((name) => [name, PACKAGES] as const),
]);

/** For a well-known program that the terminal doesn't have, a sentence that says what to do instead. */
export function notSimulated(name: string): string | undefined {
  const alternative = alternatives.get(name);
  return alternative && `${name} isn't simulated in this terminal, so ${alternative}.`;
}
