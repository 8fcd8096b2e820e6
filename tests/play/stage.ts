// Reads the names, states and counts that the stage draws, and compares them with the objects.
import { store } from '../../src/app/state/index.ts';
import { endpointsOf, isReady, objectAt, ownPods, replicasOf } from './cluster.ts';
import { agree } from './finding.ts';
import { saidIn, type Said } from './texts.ts';

const drawn = (resources: string): [key: string, element: Element][] =>
  [...document.querySelectorAll('#stage [data-target][aria-description]')]
    .map((element): [string, Element] => [element.getAttribute('data-target')!.split(' ')[1]!, element])
    .filter(([key, element]) => resources.split(' ').includes(key.split('/')[0]!) && !element.closest('[inert]'));

const describedBy = (element: Element, key: string): Said['values'] | undefined =>
  saidIn(element.getAttribute('aria-description')!, (said) => said.key === key)[0]?.values;

/** The pods on the Cluster view's nodes, with the STATUS that they show. One that is traveling isn't there yet, or any more. */
export const drawnPods = () =>
  drawn('pods')
    .filter(([, element]) => element.matches('.pod:not(.pod--arriving, .pod--away, .pod--doomed)'))
    .map(([key, element]) => ({ key, status: /· ([^\s,]+)/.exec(element.getAttribute('title') ?? '')?.[1] }));

export const drawnWorkloads = () =>
  drawn('deployments statefulsets daemonsets replicasets').flatMap(([key, element]) => {
    const values = describedBy(element, 'mechanism:ready');
    return values ? { key, ready: values.ready, desired: values.desired } : [];
  });

const drawnCards = (): [key: string, card: Element][] =>
  [...document.getElementsByClassName('react-flow__node')].flatMap((card) => {
    const key = card.getAttribute('data-target')?.split(' ')[1];
    return key?.startsWith('nodes/') ? [[key, card]] : [];
  });

/** The nodes that say whether they're Ready. */
const drawnNodes = () =>
  drawnCards().flatMap(([key, card]) => {
    const status = card.getElementsByClassName('node-card__status')[0]?.textContent ?? '';
    const [said] = saidIn(status, (one) => /^stage:(ready|notReady)$/.test(one.key));
    return said ? { key, isReady: said.key === 'stage:ready' } : [];
  });

/** A node that draws any pod draws each of the user's pods, or says how many it leaves out. */
function checkNoPodIsMissing(rule: string): void {
  for (const [key, node] of drawnCards()) {
    const names = [...node.getElementsByClassName('pod')].map((pod) => pod.getAttribute('aria-label'));
    if (names.length === 0 || node.querySelector('[class*=more]')) continue;
    for (const { metadata, spec } of ownPods())
      if (key === `nodes/${spec.nodeName}` && metadata.namespace === 'default')
        agree(rule, `${metadata.name} is drawn`, names.includes(metadata.name!), true);
  }
}

export function checkStage(): void {
  const rule = 'The stage agrees with the objects';
  const { world } = store();
  for (const { key, status } of drawnPods()) agree(rule, key, status, world.object(key)?.pod?.status);
  for (const { key, ready, desired } of drawnWorkloads())
    agree(rule, key, `${ready}/${desired}`, objectAt(key) && replicasOf(objectAt(key)!));
  for (const { key, ...node } of drawnNodes()) agree(rule, key, node.isReady, objectAt(key) && isReady(objectAt(key)!));
  checkNoPodIsMissing(rule);
  for (const [key, element] of drawn('services')) {
    const [values, service] = [describedBy(element, 'stage:service.endpoints'), objectAt(key)];
    const expected = service && `${endpointsOf(service).filter(Boolean).length}/${endpointsOf(service).length}`;
    if (values) agree(rule, key, `${values.ready}/${values.total}`, expected);
  }
}
