// Chooses the one thing that the guide offers next: the first that is possible now and that this visitor hasn't done.
import { livePresetIds, livePresets, type ActionRecord } from '../../../../protocol/index.ts';
import { hasPower, isCordoned, isOutOfService } from '../../../../read-cluster/nodes.ts';
import { isReady, isTerminating } from '../../../../read-cluster/objects.ts';
import { controllerOf } from '../../../../read-cluster/owners.ts';
import { nodeNameOf } from '../../../../read-cluster/pods.ts';
import { translate, type Language } from '../../../i18n/index.ts';
import { runFault } from '../../../kit/faults/index.ts';
import { arrange } from '../../../feature-api/arrange.ts';
import type { MenuAction } from '../../../feature-api/feature.ts';
import { menuActions } from '../../../feature-api/index.ts';
import { stepOf } from '../../../kit/steps/names.ts';
import { deleteObject, kubectl } from '../../../kit/gestures/actions.ts';
import { ownsCluster } from '../../../kit/changes/steps.ts';
import { store } from '../../../state/index.ts';
import { startShop } from '../../../state/activities/start-shop.ts';
import { markTried } from '../../../state/storage/tried.ts';
import { compact, type Action } from '../../document/model.ts';
import type { StatusFacts } from '../facts.ts';
import { invitationOf } from './invitations.ts';
import { sendToShop, SHOP } from './shop.ts';

/** Half again as many requests per second as a shop pod can serve. */
const OVERLOAD_PER_POD = 160;

/** The ID of the offer that an action makes unnecessary. */
function triedBy(action: ActionRecord): string | false {
  const { kind, result } = action;
  if (kind === 'rollout') return stepOf(action, 'stuck') ? 'bad-release' : result?.outcome === 'done' && 'release';
  if (kind === 'load') return stepOf(action, 'queued') !== undefined && 'overload';
  return /^(delete-pod|node-failure|stop|import)$/.test(kind) && kind;
}

/** The IDs of the offers that the user has done in the open cluster, in whichever way. */
export const triedIn = ({ actions, preset }: StatusFacts): string[] => compact(...actions.map(triedBy), preset);

/** Brings back a node that the user took out, for pods that need its room. */
export function regainNode(language: Language): Omit<MenuAction, 'id'> | undefined {
  const t = translate('next', language);
  const { world } = store();
  const nodes = world.machinesByRole.keys('worker').filter((node) => world.object(`nodes/${node}`));
  const dead = nodes.filter((node) => !world.get('machines', node)!.powered);
  const off = dead.find((node) => !isOutOfService(world.object(`nodes/${node}`))) ?? dead[0];
  if (off)
    return {
      label: translate('status', language)('powerOn', { node: off }),
      run: () => runFault({ fault: 'power-on', target: off }),
    };
  const node = nodes.find((one) => isCordoned(world.object(`nodes/${one}`)));
  return node ? { label: t('uncordon', { node }), run: () => kubectl(`kubectl uncordon ${node}`) } : undefined;
}

/** What can be done to the open cluster, simplest first. */
function clusterOffers({ users }: StatusFacts, language: Language): MenuAction[] {
  const t = translate('next', language);
  const { world, session } = store();
  const replaceable = world.readyPods
    .keys('')
    .filter(world.filter.shows)
    .map((key) => ({ key, pod: world.object(key)! }))
    .filter(({ pod }) => controllerOf(pod)?.kind === 'ReplicaSet' && isReady(pod))
    .filter(({ pod }) => !isTerminating(pod) && hasPower(world, nodeNameOf(pod)));
  const ofShop = replaceable.filter(({ key }) => key.startsWith('pods/default/shop-'));
  const first = ofShop[0] ?? replaceable[0];
  const { name, image = '' } = (ofShop[0] && world.object(SHOP)?.object['spec'].template.spec.containers[0]) ?? {};
  const release = (tag: string) => (): void => kubectl(`kubectl set image deployment/shop ${name}=nginx:${tag}`);
  const workers = world.machinesByRole.keys('worker').filter((one) => world.get('machines', one)!.powered);
  const node = first && workers.length > 1 && workers.find((one) => one === nodeNameOf(first.pod));
  const feelsLoad = users === 'served' && session.file.commands.some(({ command }) => command.type === 'behavior');
  const [etcd, rate] = ['control-plane/etcd', OVERLOAD_PER_POD * ofShop.length];
  const fault = (type: 'power-off' | 'stop', target: string) => (): void => runFault({ fault: type, target });
  return compact<MenuAction>(
    first && { id: 'delete-pod', label: t('deletePod'), run: () => deleteObject(first.key) },
    !!node && { id: 'node-failure', label: t('powerOff', { node }), run: fault('power-off', node) },
    image === 'nginx:1.27' && { id: 'release', label: t('release'), run: release('1.28') },
    /^nginx:\d/.test(image) && { id: 'bad-release', label: t('badRelease'), run: release('oops') },
    feelsLoad &&
      rate > 0 && {
        id: 'overload',
        ...(regainNode(language) ?? { label: t('overload'), run: () => sendToShop(rate) }),
      },
    first && world.get('actors', etcd) && { id: 'stop', label: t('stop'), run: fault('stop', etcd) },
  );
}

/** What opens another cluster, a lesson or a dialog. Opening one counts as having tried it. */
function offersElsewhere({ preset }: StatusFacts, language: Language): MenuAction[] {
  const page = store();
  if (page.session.isServed || page.options.embedded) return [];
  const presets = livePresetIds.map((id) => ({
    id,
    label: translate('next', language)(`${id}.open`),
    run: () => startShop(page, livePresets[id]),
  }));
  const added = menuActions('next').map((offer) => ({
    ...offer,
    run: () => (markTried(page, [offer.id]), offer.run()),
  }));
  return arrange<MenuAction>(presets, added).filter(({ id }) => id !== preset);
}

/** The open preset's own step comes first. */
export function tryNext(facts: StatusFacts, language: Language): Action | undefined {
  const { actions, preset, users, outage, isPast } = facts;
  if (store().isInClass || !ownsCluster() || isPast || outage) return undefined;
  const tried = [...store().settings.getState().tried, ...triedIn(facts)];
  const isNew = ({ id }: MenuAction): boolean => !tried.includes(id);
  const elsewhere = offersElsewhere(facts, language);
  const here = clusterOffers(facts, language);
  // Someone who has done everything can repeat it in this cluster, or take the course.
  const isNewHere = ({ id }: MenuAction): boolean => !triedIn(facts).includes(id);
  const lessons = menuActions('status').find(({ id }) => id === 'course');
  const isCalm = (users === 'none' || users === 'served') && actions.every(({ result }) => result);
  return (
    (preset && invitationOf(preset, actions, language)) ||
    (isCalm ? ([...here, ...elsewhere].find(isNew) ?? here.find(isNewHere) ?? lessons) : undefined)
  );
}
