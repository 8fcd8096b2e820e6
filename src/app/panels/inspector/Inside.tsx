import { useStore } from 'zustand';
import { componentOf } from '../../kit/components/index.ts';
import { Holdings } from '../../kit/components/inside/Holdings.tsx';
import { isRecord } from '../../kit/components/inside/inside-values.ts';
import { useTexts } from '../../i18n/index.ts';
import { store } from '../../state/index.ts';

/** Lists a machine's daemons, each with its current internal state. */
export function MachineInside({ name }: { readonly name: string }) {
  const { t } = useTexts('panels');
  const actors = useStore(store().world.actorsByMachine.cell(name));
  if (actors.length === 0) return <p className="soft">{t('inspector.none')}</p>;
  return actors.toSorted(byPlace).map((actor) => (
    <details key={actor} className="inside__daemon" open={actor.endsWith('/kubelet')}>
      <summary className="mono">{actor.slice(actor.indexOf('/') + 1)}</summary>
      <Inside actor={actor} />
    </details>
  ));
}

/** Sorts the kubelet first, because it manages the others. */
const byPlace = (a: string, b: string): number =>
  Number(b.endsWith('/kubelet')) - Number(a.endsWith('/kubelet')) || (a < b ? -1 : 1);

/** Shows a component's internal state, in its custom view if it has one and in a generic view otherwise. */
export function Inside({ actor }: { readonly actor: string }) {
  const { t } = useTexts('panels');
  const record = useStore(store().world.cell('actors', actor));
  if (!isRecord(record?.inspection))
    return <p className="soft">{t(record?.state === 'stopped' ? 'explain.now.stopped' : 'inspector.none')}</p>;
  const View = componentOf(record.component)?.Inside;
  return <div className="inside">{View ? <View actor={actor} /> : <Holdings value={record.inspection} />}</div>;
}
