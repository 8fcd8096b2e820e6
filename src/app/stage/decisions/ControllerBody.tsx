import { useStore } from 'zustand';
import type { MarkRecord } from '../../../protocol/index.ts';
import { fillIn, messagesOf, useLanguage, useTexts, type Language } from '../../i18n/index.ts';
import { useAppStore } from '../../registry/components/use-app-store.ts';
import type { World } from '../../state/index.ts';
import { imageText } from '../desired-state/ImageField.tsx';
import { useWorkloads } from '../desired-state/useWorkloads.ts';
import { shortPodName } from '../pod-view.ts';
import { linesIn, Role, type BodyProps } from './body.tsx';
import { Decision, type DecisionText } from './Decision.tsx';
import { useDecision, useIsCurrent } from './useActivity.ts';

/** A controller's `title`, and the texts of its decisions by the second half of their marks' keys. */
type ControllerTexts = Readonly<Record<string, string | Omit<DecisionText, 'title'>>>;

const STATUS_HEIGHT = 16;

/** The values that a decision's text can use: its mark's parameters, with names shortened. */
function valuesOf({ about, params }: MarkRecord, world: World): Record<string, string | number | boolean> {
  const [, namespace] = about.split('/');
  const set = world.object(`replicasets/${namespace}/${params['replicaset']}`);
  const image: unknown = set?.object['spec']?.template?.spec?.containers?.[0]?.image;
  return {
    ...params,
    name: shortPodName(about.slice(about.lastIndexOf('/') + 1)),
    image: typeof image === 'string' ? imageText(image) : '',
  };
}

/** What the controller manager's card says: its role and its latest decision. */
export function ControllerBody({ role, height }: BodyProps) {
  const { t } = useTexts('mechanism');
  const language = useLanguage();
  const { world, playback } = useAppStore();
  const latest = useDecision('controller');
  const current = useIsCurrent(latest);
  const hasActed = useStore(playback, ({ done }) => done > 0);
  const mark = current || hasActed ? latest : undefined;
  const workloads = useWorkloads();
  const matches = workloads.length > 0 && workloads.every(({ changing }) => !changing);
  // What the controller compared is out of date once everything matches, so the card then says that too.
  const showsStatus = matches && height >= (mark ? 76 : 50);
  const free = height - (showsStatus ? STATUS_HEIGHT : 0);
  return (
    <>
      {!mark && <Role role={height >= 32 ? role : t('shortRole.controllers')} lines={height >= 32 ? 2 : 1} />}
      {mark && free >= 96 && <Role role={role} lines={free >= 112 ? 2 : 1} />}
      {mark && (
        <Decision
          mark={mark}
          current={current && !matches}
          lines={linesIn(free)}
          {...controllerText(mark, world, language)}
        />
      )}
      {showsStatus && <p className="card__status tone--ok">✓ {t('everythingMatches')}</p>}
    </>
  );
}

export function controllerText(mark: MarkRecord, world: World, language: Language): DecisionText {
  const [controller = '', decision = ''] = mark.method.split('.');
  const all = messagesOf('mechanism', language)!.controller as Readonly<Record<string, ControllerTexts>>;
  const { finding, action } = all[controller]![decision] as Omit<DecisionText, 'title'>;
  const values = valuesOf(mark, world);
  return {
    title: all[controller]!['title'] as string,
    finding: fillIn(language, finding, values),
    action: fillIn(language, action, values),
  };
}
