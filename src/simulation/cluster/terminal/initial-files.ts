import { toYaml } from '../../../yaml/index.ts';
import { initialKubeconfig } from '../../components/kubectl/commands/config/kubeconfig.ts';
import { systemFilesOf } from '../../linux/system-files.ts';
import { type Home, HOME, newHome } from '../../userland/terminal/index.ts';
import type { AssembledCluster } from '../assembly/cluster-parts.ts';
import { minikubeConfig } from '../minikube/kubeconfig.ts';

/** The files that the terminal's machine starts with, for the administrator or for a student in a class. */
export function initialFiles({ engine: { leniency }, topology }: AssembledCluster, student?: string): Home {
  const home = newHome();
  if (leniency.lacksSystemDirectories) for (const path of ['/root', '/opt']) home.removeDirectory(path);
  if (leniency.lacksLabTools) return home;
  const config = topology.minikube && !student ? minikubeConfig(topology.nodes[0].name) : initialKubeconfig(student);
  home.write(`${HOME}/.kube/config`, toYaml(config));
  home.change(`${HOME}/.kube/config`, { mode: 0o600 });
  for (const path of ['/etc', '/home', '/mnt', '/usr', '/usr/local', '/usr/local/bin', '/var'])
    home.makeDirectory(path);
  const system = systemFilesOf('users');
  const additions = {
    passwd: `you:x:1000:1000::${HOME}:/bin/bash\n`,
    group: 'you:x:1000:\n',
    hostname: '',
    'os-release': '',
    'resolv.conf': '',
  };
  for (const [name, more] of Object.entries(additions)) home.write(`/etc/${name}`, system.get(`etc/${name}`) + more);
  home.write(
    '/etc/hosts',
    `127.0.0.1\tlocalhost\n${topology.minikube ? '127.0.0.1\tkubernetes.docker.internal\n' : ''}`,
  );
  return home;
}
