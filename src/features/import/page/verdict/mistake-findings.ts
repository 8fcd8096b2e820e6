// The table's mistakes as findings, for as long as they're true of the running cluster.
import { importedFiles, sayIn } from '../../../../app/guide/status/diagnosis/page-cluster.ts';
import { type Language, translate } from '../../../../app/i18n/index.ts';
import type { ValueTag } from '../../../../app/state/navigation/highlight.ts';
import { store } from '../../../../app/state/index.ts';
import { keysOf, objectKeyOf } from '../../../../diagnosis/cluster.ts';
import type { Mistake } from '../../../../diagnosis/model.ts';
import { fieldName } from '../../../../diagnosis/sides.ts';
import { isRejection, wordsOf } from '../../../../diagnosis/words.ts';
import { fileMistakes, filesOf } from '../../logic/check/file-mistakes.ts';
import { openRun, runFiles, runState } from '../editor/run.ts';
import { isAppliedSinceImport } from './applied.ts';
import type { Finding } from './finding.ts';

export const runWithStandIns = (images: readonly string[]): void =>
  runFiles({ chosenStandIns: [...(runState.getState().choices.chosenStandIns ?? []), ...images] });

/** What the import found in an object no longer holds once that object has been applied again. */
const isCurrent = ({ rule, sides: [side] }: Mistake): boolean =>
  rule === 'image' || !side?.object || !isAppliedSinceImport(store().world, side.object);

importedFiles.read = () => {
  const summary = openRun()?.summary;
  return summary && { ...filesOf(summary), mistakes: (cluster) => fileMistakes(summary, cluster).filter(isCurrent) };
};

export function mistakeFinding(mistake: Mistake, language: Language): Finding {
  const { rule, sides, assumes, symptom, detail } = mistake;
  const t = translate('ownYaml', language);
  const image =
    (rule === 'image' || assumes === 'limit') && sides.find(({ field }) => field?.at(-1) === 'image')?.value;
  const label = rule === 'image' ? t('ownImage') : t('standInFor', { image: image || '' });
  return {
    ...wordsOf(mistake, sayIn(language)),
    tone:
      assumes && (!symptom || assumes === 'limit' || symptom === 'unusedVolume' || symptom === 'noEndpoints')
        ? 'wait'
        : 'bad',
    mistake,
    detail,
    places: sides,
    actions: image ? [{ label, run: () => runWithStandIns([image]) }] : [],
  };
}

/** As kubectl abbreviates them. */
const SHORT_KINDS: Readonly<Record<string, string>> = {
  PersistentVolumeClaim: 'PVC',
  PersistentVolume: 'PV',
  HorizontalPodAutoscaler: 'HPA',
};

/** The values that disagree, for the picture. */
export function tagsOf({ mistake, tone }: Finding): ValueTag[] {
  if (!mistake || isRejection(mistake)) return [];
  return mistake.sides.slice(0, 2).flatMap((side, index) => {
    const { object, value, label = fieldName(side) } = side;
    if (!object || value === undefined) return [];
    const kind = SHORT_KINDS[object.kind] ?? object.kind;
    return {
      keys: [
        ...[object, ...((object.kind === 'NetworkPolicy' && mistake.affects) || [])].map(objectKeyOf),
        ...keysOf(mistake),
      ],
      name: value === object.name ? kind : `${kind} ${object.name}`,
      text: `${label}: ${value.split('\n')[0] || '""'}`,
      tone: index === 0 && tone === 'bad' ? 'bad' : 'wait',
    } as const;
  });
}
