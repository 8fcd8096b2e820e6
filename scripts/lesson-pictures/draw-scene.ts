import { isRouter } from '../../src/app/kit/routing/status.ts';
import { appFigure } from '../../src/app/views/app/figure.ts';
import { appFacts } from '../../src/app/views/app/facts.ts';
import { appViewTexts } from '../../src/app/views/app/text/index.ts';
import { readCapacity } from '../../src/app/views/capacity/facts.ts';
import { capacityFigure } from '../../src/app/views/capacity/layout.ts';
import { capacityTexts } from '../../src/app/views/capacity/text/index.ts';
import { controlPlaneFigure, FOCUSES } from '../../src/app/views/control-plane/draw.ts';
import { controlPlaneTexts } from '../../src/app/views/control-plane/text/index.ts';
import { configFacts } from '../../src/app/views/stored-state/config-facts.ts';
import { configFigure } from '../../src/app/views/stored-state/draw-config.ts';
import { desiredViewFigure } from '../../src/app/views/stored-state/draw-desired.ts';
import { storageFigure } from '../../src/app/views/stored-state/draw-storage.ts';
import { storageFacts } from '../../src/app/views/stored-state/storage-facts.ts';
import { dataViewTexts } from '../../src/app/views/stored-state/text/index.ts';
import { fit } from '../../src/app/views/drawing/fit.ts';
import type { Drawing, Figure, Room } from '../../src/app/views/drawing/model.ts';
import { readHistory } from '../../src/app/views/history/facts.ts';
import { historyFigure } from '../../src/app/views/history/layout.ts';
import { historyTexts } from '../../src/app/views/history/text/index.ts';
import { POD_NETWORK, podNetworkFigure } from '../../src/app/views/network/draw-pod-network.ts';
import { requestFigure } from '../../src/app/views/network/draw-request.ts';
import { routesFigure } from '../../src/app/views/network/draw-routes.ts';
import { serviceFigure } from '../../src/app/views/network/draw-service.ts';
import { follow } from '../../src/app/views/network/follow.ts';
import { journeyOf, peersOf } from '../../src/app/views/network/journey.ts';
import { subjectService } from '../../src/app/views/network/services.ts';
import { networkTexts } from '../../src/app/views/network/text/index.ts';
import { nodeFigure } from '../../src/app/views/node/draw.ts';
import { chooseNode, machineNamed } from '../../src/app/views/node/subject.ts';
import { nodeTexts } from '../../src/app/views/node/text/index.ts';
import { readPod } from '../../src/app/views/pod/facts.ts';
import { podFigure } from '../../src/app/views/pod/layout.ts';
import { podTexts } from '../../src/app/views/pod/text/index.ts';
import { versionsFigure } from '../../src/app/views/versions/draw.ts';
import { versionsTexts } from '../../src/app/views/versions/text/index.ts';
import type { ViewName } from '../../src/protocol/teaching/views.ts';
import { drawCluster } from './draw-cluster.ts';
import type { Scene } from './scene.ts';
import { creationTexts } from '../../src/app/views/creation/text/index.ts';
import { creationFigure } from '../../src/app/views/creation/draw.ts';
import { helmTexts } from '../../src/app/views/helm/text/index.ts';
import { helmFigure } from '../../src/app/views/helm/draw.ts';
import { webhookTexts } from '../../src/app/views/webhook/text/index.ts';
import { webhookFigure } from '../../src/app/views/webhook/draw.ts';
import { dnsTexts } from '../../src/app/views/dns/text/index.ts';
import { dnsFigure } from '../../src/app/views/dns/draw.ts';
import { dnsFacts } from '../../src/app/views/dns/facts.ts';
import { queueTexts } from '../../src/app/views/queue/text/index.ts';
import { queueFigure } from '../../src/app/views/queue/draw.ts';
import { queueFacts } from '../../src/app/views/queue/facts.ts';

export const viewTexts = [
  appViewTexts,
  capacityTexts,
  controlPlaneTexts,
  creationTexts,
  dataViewTexts,
  historyTexts,
  networkTexts,
  nodeTexts,
  podTexts,
  versionsTexts,
  queueTexts,
  dnsTexts,
  webhookTexts,
  helmTexts,
];

const ignore = (): void => {};

function networkFigure({ snapshot, requests, names }: Scene): Figure | undefined {
  if (names.includes(POD_NETWORK)) return podNetworkFigure(snapshot, requests);
  const { world, subjects } = snapshot;
  const { request } = follow(undefined, requests, snapshot);
  if (request) {
    const journey = journeyOf(request, snapshot);
    const peers = peersOf(journey, requests, snapshot);
    return requestFigure({ world, journey, peers, stepper: { at: undefined, go: ignore } });
  }
  const [router, service] = [subjects.find(isRouter), subjectService(snapshot, undefined)];
  return router ? routesFigure(world, router) : service ? serviceFigure(snapshot, service) : undefined;
}

/** Each view's figure, without its controls. Undefined if the view would be empty. */
const views: Readonly<Record<Exclude<ViewName, 'cluster'>, (scene: Scene) => Figure | undefined>> = {
  network: networkFigure,
  app({ snapshot }) {
    const facts = appFacts(snapshot);
    return facts && appFigure(facts, snapshot.world, {});
  },
  versions: ({ snapshot }) => versionsFigure(snapshot),
  creation: ({ snapshot }) => creationFigure(snapshot),
  helm: ({ snapshot }) => helmFigure(snapshot),
  webhook: ({ snapshot }) => webhookFigure(snapshot),
  dns({ snapshot }) {
    const facts = dnsFacts(snapshot);
    return facts && dnsFigure(snapshot.world, facts);
  },
  queue({ snapshot }) {
    const facts = queueFacts(snapshot);
    return facts && queueFigure(snapshot.world, facts);
  },
  capacity: ({ snapshot }) => capacityFigure(snapshot.world, readCapacity(snapshot)),
  history({ snapshot }) {
    const facts = readHistory(snapshot, false);
    return facts && historyFigure(snapshot.world, facts);
  },
  'control-plane'({ snapshot, names }) {
    const focus = Object.entries(FOCUSES).find(([name]) => names.includes(name))?.[1];
    return controlPlaneFigure(snapshot, { focus });
  },
  node({ snapshot, names }) {
    const name = machineNamed(snapshot.world, names[0]) ?? chooseNode(snapshot);
    return name ? nodeFigure(snapshot, name) : undefined;
  },
  pod({ snapshot }) {
    const facts = readPod(snapshot);
    return facts && podFigure(snapshot.world, facts, ignore);
  },
  storage({ snapshot }) {
    const facts = storageFacts(snapshot);
    return facts && storageFigure(facts, snapshot.world);
  },
  desired: ({ snapshot }) => desiredViewFigure(snapshot),
  config({ snapshot }) {
    const facts = configFacts(snapshot);
    return facts && configFigure(facts, snapshot.world);
  },
};

/** Draws a scene in the current language. */
export function drawScene(scene: Scene, room: Room): Drawing {
  const figure = scene.view === 'cluster' ? undefined : views[scene.view](scene);
  return figure ? fit(figure, room) : drawCluster(scene, room);
}
