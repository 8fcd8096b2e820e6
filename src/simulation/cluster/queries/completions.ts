import type { Answer } from '../../../protocol/index.ts';
import { contextNamed, readKubeconfig } from '../../components/kubectl/commands/config/kubeconfig.ts';
import { type ClusterNames, completeKubectl } from '../../components/kubectl/complete.ts';
import { completeWord, type Terminal, wordsBefore } from '../../userland/terminal/index.ts';
import type { ObjectReader } from '../assembly/cluster-parts.ts';
import type { Terminals } from '../terminal/terminals.ts';

/** The contexts in the shell's kubeconfig, and the current one's namespace. */
function contextsOf(terminal: Terminal, defaultUser: string | undefined): Omit<ClusterNames, 'objects'> {
  const path = terminal.variable('KUBECONFIG')?.split(':')[0] || `${terminal.variable('HOME')}/.kube/config`;
  try {
    const config = readKubeconfig({
      kubeconfig: terminal.path(path),
      readFile: (file) => terminal.files.read(file),
      defaultUser,
    });
    const namespace = contextNamed(config, config['current-context'])?.context.namespace || undefined;
    return { namespace, contexts: config.contexts.map(({ name }) => String(name)) };
  } catch {
    // kubectl itself reports a damaged file.
    return { namespace: defaultUser };
  }
}

/** Returns the completions for a terminal line: kubectl's for a kubectl command, and otherwise programs and files. */
export function completionsOf(
  cluster: ObjectReader & { readonly terminals: Terminals },
  id: string,
  line: string,
  student?: string,
): Answer {
  const place = cluster.terminals.of(student).get(id);
  const end = wordsBefore(line, place);
  const [program, ...words] = end.words[0] === 'watch' || end.words[0] === 'xargs' ? end.words.slice(1) : end.words;
  const suggested =
    program === 'kubectl'
      ? completeKubectl(words, end.word, {
          ...contextsOf(place, student),
          objects: (resource) => cluster.objects(resource),
        })
      : undefined;
  const files = suggested ?? completeWord(end, place).map((text) => ({ text, open: text.endsWith('/') }));
  return { about: 'completions', start: end.start, completions: files };
}
