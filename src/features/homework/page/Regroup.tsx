import { useTexts } from '../../../app/i18n/index.ts';
import type { Student } from '../logic/students.ts';
import { grader } from './page-grader.ts';
import { randomId } from './random-id.ts';

/** Lets the teacher correct whose hand-ins a row has. Most rows have nothing to correct, and show nothing. */
export function Regroup({ student: { rows, rivals } }: { readonly student: Student }) {
  const { t } = useTexts('homework');
  const keysOf = (some: Student['rows']): string[] => [...new Set(some.map(({ key }) => key!))];
  const own = keysOf(rows);
  const choice = (label: string, groups: readonly string[][]) => (
    <small key={label}>
      <button className="link" onClick={() => groups.forEach((keys) => grader.regroup(keys, randomId()))}>
        {label}
      </button>
    </small>
  );
  const apart = own.map((key) => [key]);
  return [
    own.length > 1 && choice(t('table.split'), apart),
    ...rivals.map((rival) => choice(t('table.merge', { name: rival.name }), [[...own, ...keysOf(rival.rows)]])),
  ];
}
