import type { Answer } from '../../../protocol/index.ts';
import { completeKubectl } from '../../components/kubectl/complete.ts';
import { completeWord, wordsBefore } from '../../userland/terminal/index.ts';
import type { ObjectReader } from '../assembly/cluster-parts.ts';
import type { Terminals } from '../terminal/terminals.ts';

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
      ? completeKubectl(words, end.word, { namespace: student, objects: (resource) => cluster.objects(resource) })
      : undefined;
  const files = suggested ?? completeWord(end, place).map((text) => ({ text, open: text.endsWith('/') }));
  return { about: 'completions', start: end.start, completions: files };
}
