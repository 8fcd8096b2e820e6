import { isRouter } from '../../src/app/registry/routing/status.ts';
import { appFigure } from '../../src/app/views/app/figure.ts';
import { appFacts } from '../../src/app/views/app/facts.ts';
import { appViewTexts } from '../../src/app/views/app/text/index.ts';
import { readCapacity } from '../../src/app/views/capacity/facts.ts';
import { capacityFigure } from '../../src/app/views/capacity/layout.ts';
import { capacityTexts } from '../../src/app/views/capacity/text/index.ts';
import { controlPlaneFigure, FOCUSES } from '../../src/app/views/control-plane/draw.ts';
import { controlPlaneTexts } from '../../src/app/views/control-plane/text/index.ts';
import { configFacts } from '../../src/app/views/data/config-facts.ts';
import { desiredFacts } from '../../src/app/views/data/desired-facts.ts';
import { configFigure } from '../../src/app/views/data/draw-config.ts';
import { desiredFigure } from '../../src/app/views/data/draw-desired.ts';
import { storageFigure } from '../../src/app/views/data/draw-storage.ts';
import { storageFacts } from '../../src/app/views/data/storage-facts.ts';
import { dataViewTexts } from '../../src/app/views/data/text/index.ts';
import { fit } from '../../src/app/views/drawing/fit.ts';
import type { Drawing, Room } from '../../src/app/views/drawing/model.ts';
import { readHistory } from '../../src/app/views/history/facts.ts';
import { historyFigure } from '../../src/app/views/history/layout.ts';
import { historyTexts } from '../../src/app/views/history/text/index.ts';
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
import type { ViewName } from '../../src/protocol/views.ts';
import { drawCluster } from './draw-cluster.ts';
import type { Scene } from './scene.ts';

export const viewTexts = [
  appViewTexts,
  capacityTexts,
  controlPlaneTexts,
  dataViewTexts,
  historyTexts,
  networkTexts,
  nodeTexts,
  podTexts,
];

const ignore = (): void => {};

function drawNetwork({ snapshot, requests }: Scene, room: Room): Drawing | undefined {
  const { world, subjects } = snapshot;
  const { request } = follow(undefined, requests, snapshot);
  if (request) {
    const journey = journeyOf(request, snapshot);
    const peers = peersOf(journey, requests, snapshot);
    return fit(requestFigure({ world, journey, peers, stepper: { at: undefined, go: ignore } }), room);
  }
  const [router, service] = [subjects.find(isRouter), subjectService(snapshot, undefined)];
  return router
    ? fit(routesFigure(world, router), room)
    : service
      ? fit(serviceFigure(snapshot, service), room)
      : undefined;
}

/** Each view's layout, without its controls. Undefined if the view would be empty. */
const views: Readonly<Record<ViewName, (scene: Scene, room: Room) => Drawing | undefined>> = {
  cluster: drawCluster,
  network: drawNetwork,
  app({ snapshot }, room) {
    const facts = appFacts(snapshot);
    return facts && fit(appFigure(facts, snapshot.world, {}), room);
  },
  capacity: ({ snapshot }, room) => fit(capacityFigure(snapshot.world, readCapacity(snapshot)), room),
  history({ snapshot }, room) {
    const facts = readHistory(snapshot, false);
    return facts && fit(historyFigure(snapshot.world, facts), room);
  },
  'control-plane'({ snapshot, names }, room) {
    const focus = Object.entries(FOCUSES).find(([name]) => names.includes(name))?.[1];
    const figure = controlPlaneFigure(snapshot, { focus });
    return figure && fit(figure, room);
  },
  node({ snapshot, names }, room) {
    const name = machineNamed(snapshot.world, names[0]) ?? chooseNode(snapshot);
    const figure = name ? nodeFigure(snapshot, name) : undefined;
    return figure && fit(figure, room);
  },
  pod({ snapshot }, room) {
    const facts = readPod(snapshot);
    return facts && fit(podFigure(snapshot.world, facts, ignore), room);
  },
  storage({ snapshot }, room) {
    const facts = storageFacts(snapshot);
    return facts && fit(storageFigure(facts, snapshot.world), room);
  },
  desired({ snapshot }, room) {
    const facts = desiredFacts(snapshot);
    return facts && fit(desiredFigure(facts, snapshot.world), room);
  },
  config({ snapshot }, room) {
    const facts = configFacts(snapshot);
    return facts && fit(configFigure(facts, snapshot.world), room);
  },
};

/** Draws a scene in the current language. */
export const drawScene = (scene: Scene, room: Room): Drawing =>
  views[scene.view](scene, room) ?? drawCluster(scene, room);
