import { isOneOf } from '../../../../protocol/collections.ts';
import { type ActionRecord } from '../../../../protocol/index.ts';
import { splitObjectKey } from '../../../../read-cluster/objects.ts';
import { translate, useTexts, type Language } from '../../../i18n/index.ts';
import { editBehavior } from '../../../kit/stand-ins/edit-behavior.ts';
import { allowsStandIns } from '../../../kit/stand-ins/problems.ts';
import { kubectl } from '../../../kit/gestures/actions.ts';
import { addNodeStep, canAddNode } from '../../../kit/changes/add-node.ts';
import { ownsCluster, runSteps } from '../../../kit/changes/steps.ts';
import { actionsOf } from '../../../state/queries/actions.ts';
import { compact, type Action, type Block } from '../../document/model.ts';
import { lessonActions } from '../next/lesson-actions.ts';
import type { StatusFacts } from '../facts.ts';
import { regainNode } from '../next/try-next.ts';
import { reinstatement, versionAt } from '../footer/remedy.ts';
import type { Explanation } from './explain.ts';
import { mayChange, namespaceFlag, navigate, store, toView } from '../../../state/index.ts';
import './diagnosis.css';

/** Opens the problem's view, or changes the open view's subject. A view without a subject chooses one in trouble. */
function viewAction(explanation: Explanation, language: Language): Action | undefined {
  const [{ name, subject }, shown] = [explanation.view, store().navigation.current];
  const views = translate('views', language);
  const run = (): void => navigate({ ...toView(explanation.view), mode: 'stage' });
  if (shown.mode !== 'stage' || shown.view !== name)
    return { label: views('open', { figure: views(`figure.${name}`) }), run };
  if (!subject || !shown.subject || shown.subject === subject) return undefined;
  return { label: translate('diagnosis', language)('show', { name: splitObjectKey(subject).name }), run };
}

function LogLine({ line }: { readonly line: string }) {
  const { t } = useTexts('diagnosis');
  return (
    <p className="guide__note">
      {t(line ? 'log.last' : 'log.empty')} {line && <samp className="diagnosis__detail diagnosis__log">{line}</samp>}
    </p>
  );
}

function editAction(key: string, language: Language): Action {
  const { resource, namespace, name } = splitObjectKey(key);
  const line = `kubectl edit ${resource}/${name}${namespaceFlag(namespace)}`;
  return {
    label: translate('diagnosis', language)('edit', { name }),
    primary: true,
    run: () => store().offerLine(line, true),
  };
}

/** Whether the action scaled a workload to 0, where it still is. */
const isEmptying = ({ kind, subjects }: ActionRecord): boolean =>
  kind === 'scale' && store().world.object(subjects[0]!)?.object['spec'].replicas === 0;

/** Creates a deleted Service again, as it last was. It gets new addresses. */
function recreateAction(key: string, language: Language): Action | undefined {
  const deleted = versionAt(key, actionsOf(store().world).findLast(({ subjects }) => subjects.includes(key))?.atUs);
  if (!deleted || !mayChange(key)) return undefined;
  const [{ name = '', namespace, labels }, spec] = [deleted.object.metadata, deleted.object['spec']];
  const kept = spec.clusterIP === 'None' ? spec : { ...spec, clusterIP: undefined, clusterIPs: undefined };
  const manifest = JSON.stringify({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name, namespace, labels },
    spec: kept,
  });
  const run = (): void => void store().actAndNotify({ type: 'apply', manifest }, `kubectl apply -f ${name}.yaml`);
  return { label: translate('next', language)('recreate', { name }), run };
}

/** The change that ends a problem, if there is a plain one. Unlike a command, it leaves the guide on a phone's screen. */
export function fixOf({ undo, needsNode, cause, id }: Explanation, language: Language): Action | undefined {
  const t = translate('next', language);
  if (undo) return { label: t('rollBack'), run: () => kubectl(undo) };
  if (cause === 'noService') return recreateAction(`services/${id.split(' ')[1]}`, language);
  const emptied = cause === 'scaledToZero' && actionsOf(store().world).findLast(isEmptying);
  if (emptied) {
    const [{ resource, namespace, name }, count] = [
      splitObjectKey(emptied.subjects[0]!),
      Number(emptied.params['from']),
    ];
    const line = `kubectl scale ${resource.slice(0, -1)}/${name} --replicas=${count}${namespaceFlag(namespace)}`;
    return { label: t('scaleBack', { name, replicas: count }), run: () => kubectl(line) };
  }
  const lacksNode = (needsNode || isOneOf(cause, 'cordon', 'unhealthyNodes', 'unschedulable')) && ownsCluster();
  // A node that is cordoned or powered off comes before a new one.
  const regained = lacksNode && (reinstatement(language) ?? regainNode(language));
  if (regained || !needsNode) return regained || undefined;
  return canAddNode() ? { label: t('addNode'), run: () => void runSteps([addNodeStep()]) } : undefined;
}

/** The commands, the view and the lesson for a problem. */
export function offersOf(explanation: Explanation, { isPast }: StatusFacts, language: Language): Block[] {
  const { detail, logLine, command, undo, edit, guesser } = explanation;
  const actions = compact<Action>(
    !!edit && !isPast && editAction(edit, language),
    !!guesser &&
      !isPast &&
      allowsStandIns(store()) && {
        label: translate('diagnosis', language)('chain.change'),
        run: () => editBehavior(guesser),
      },
    viewAction(explanation, language),
    ...lessonActions(explanation.lesson, language),
  );
  // Running a command in the past would start another future.
  const offer = (line: string): Block => ({
    kind: 'command',
    line,
    ...(!isPast && { run: () => store().offerLine(line, true) }),
  });
  return compact<Block>(
    logLine !== undefined && { kind: 'figure', content: <LogLine line={logLine} /> },
    !!detail && { kind: 'figure', content: <p className="guide__note diagnosis__detail">{detail}</p> },
    ...compact(undo, command).map(offer),
    actions.length > 0 && { kind: 'actions', actions },
  );
}
