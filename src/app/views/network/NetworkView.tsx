import { useMemo, useState } from 'react';
import { useStore } from 'zustand';
import type { FollowedRequest } from '../../../protocol/index.ts';
import { translate, useLanguage, useTexts } from '../../i18n/index.ts';
import { isRouter } from '../../kit/routing/status.ts';
import { refersTo, store, useAppStore } from '../../state/index.ts';
import { Button, Select } from '../../ui/index.ts';
import { Controls, EmptyNamespace, type ViewProps } from '../drawing/Controls.tsx';
import { FittedPicture } from '../drawing/FittedPicture.tsx';
import type { Figure } from '../drawing/model.ts';
import { useSnapshot, type Snapshot } from '../drawing/snapshot.ts';
import { accessFigure, POLICIES } from './draw-access.ts';
import { modesFigure } from './draw-modes.ts';
import { POD_NETWORK, podNetworkFigure } from './draw-pod-network.ts';
import { requestFigure } from './draw-request.ts';
import { routesFigure } from './draw-routes.ts';
import { serviceFigure } from './draw-service.ts';
import { unexposedFigure, unexposedSubject } from './draw-unexposed.ts';
import { journeyOf, peersOf } from './journey.ts';
import type { Journey } from './model.ts';
import { outcomeOf, senderOf, titleOf } from './requests.ts';
import { routersOf } from './routers.ts';
import { SendForm } from './SendForm.tsx';
import { servicesOf, subjectService } from './services.ts';
import { useFollowing } from './useFollowing.ts';

const MODES = 'proxy-modes';
const EXAMPLE = [
  'kubectl create deployment hello --image=gcr.io/google-samples/hello-app:1.0 --replicas=2',
  'kubectl expose deployment hello --type=NodePort --port=80 --target-port=8080',
];

async function createExample(): Promise<void> {
  for (const line of EXAMPLE) await store().actAndNotify({ type: 'kubectl', line }, line);
}

/** Where a request goes and where it stops. Request IDs are reused in another session or branch, so it starts over there. */
export function NetworkView({ room }: ViewProps) {
  const epoch = useStore(useAppStore().transcript, (state) => state.epoch);
  return <Network key={epoch} room={room} />;
}

/** The subject's name if it has a picture of its own, such as a router or the policies. */
function useOverview({ world }: Snapshot): string | undefined {
  const { view, highlight } = useAppStore();
  const named = useStore(highlight, ({ shown }) => shown.find((name) => name === MODES || name === POD_NETWORK));
  const subject = useStore(view, (state) => state.subject) ?? named ?? '';
  return [MODES, POLICIES, POD_NETWORK].includes(subject)
    ? subject
    : routersOf(world).find((key) => key === subject || refersTo(subject, key));
}

const objectOptions = ({ world }: Snapshot, unexposed: string | undefined) =>
  [...(unexposed ? [unexposed] : []), ...servicesOf(world), ...routersOf(world)].map((value) => {
    const name = value.replace(/^\w+\/(default\/)?/, '');
    const label =
      isRouter(value) || value === unexposed
        ? `${world.object(value)!.object.kind} ${name}`
        : translate('networkView')('serviceOption', { name });
    return { value, label };
  });

function overviewFigure(
  snapshot: Snapshot,
  overview: string | undefined,
  service: string | undefined,
  unexposed: string | undefined,
): Figure | undefined {
  if (overview === POLICIES) return accessFigure(snapshot) ?? overviewFigure(snapshot, undefined, service, unexposed);
  if (unexposed && !overview) return unexposedFigure(snapshot, unexposed);
  if (overview && overview !== MODES) return routesFigure(snapshot.world, overview, snapshot.subjects);
  if (!service) return undefined;
  return overview ? modesFigure(snapshot.world, service) : serviceFigure(snapshot, service);
}

function Network({ room }: ViewProps) {
  const { t } = useTexts('networkView');
  const snapshot = useSnapshot();
  const { navigate } = useAppStore();
  const overview = useOverview(snapshot);
  const { following, pin } = useFollowing(snapshot, overview !== undefined);
  const [shown, setShown] = useState<{ service: string | undefined; about?: string }>({ service: undefined });
  const about = snapshot.subjects.join(' ');
  const service = subjectService(shown.about === about ? { ...snapshot, subjects: [] } : snapshot, shown.service);
  if (service !== shown.service) setShown({ service });
  const unexposed = shown.about === about ? undefined : unexposedSubject(snapshot);
  const hasPolicies = overview === POLICIES || snapshot.world.byResource.keys('networkpolicies').length > 0;
  // The pod network draws a pod's packet itself.
  const isOnMap = overview === POD_NETWORK && !following?.isPinned && following?.request?.by.startsWith('pods/');
  const request = isOnMap ? undefined : following?.request;
  const recent = following?.recent;
  const figure = useMemo(() => {
    if (!recent || request) return undefined;
    return overview === POD_NETWORK
      ? podNetworkFigure(snapshot, recent)
      : overviewFigure(snapshot, overview, service, unexposed);
  }, [recent, request, snapshot, overview, service, unexposed]);
  if (!recent) return null;
  const requests = request ? [request, ...recent.filter(({ id }) => id !== request.id)] : recent;
  // The example of a stream changes several times a second, so the options are keyed by their text.
  const byLabel = new Map<string, FollowedRequest>();
  const labelOf = (one: FollowedRequest, what: string): string =>
    t('option', { what, who: senderOf(one), outcome: outcomeOf(one).label });
  for (const one of requests) {
    const label = labelOf(one, titleOf(one));
    const id =
      one.isCommand || one === request ? label : `${one.by} ${one.service} ${one.packet?.host} ${one.packet?.path}`;
    if (!byLabel.has(id)) byLabel.set(id, one);
  }
  const options = [
    ...[...byLabel].map(([value, one]) => ({ value, label: labelOf(one, subjectOf(one)) })),
    ...objectOptions(snapshot, unexposed),
    ...(hasPolicies ? [{ value: POLICIES, label: t('access.option') }] : []),
    ...(service ? [{ value: MODES, label: t('modes.option') }] : []),
    ...((service ?? overview) ? [{ value: POD_NETWORK, label: t('pods.option') }] : []),
  ];
  const choose = (value: string): void => {
    pin(byLabel.get(value));
    if (byLabel.has(value)) return;
    const isService = value.startsWith('services/');
    if (overview || !isService) navigate({ subject: value });
    if (isService) setShown({ service: value, about });
  };
  const value = request ? options[0]!.value : (overview ?? unexposed ?? service);
  return (
    <>
      <Controls>
        {value && (
          <Select className="view-bar__subject" label={t('pick')} value={value} options={options} onChange={choose} />
        )}
        <SendForm world={snapshot.world} />
      </Controls>
      {request ? (
        <RequestPicture request={request} recent={recent} snapshot={snapshot} room={room} />
      ) : figure ? (
        <FittedPicture figure={figure} room={room} />
      ) : (
        <EmptyNamespace text={t('empty')}>
          <Button onClick={() => void createExample()}>{t('createExample')}</Button>
        </EmptyNamespace>
      )}
    </>
  );
}

/** A request's title. A stream of the users' traffic has no node address, which changes with each request. */
function subjectOf(request: FollowedRequest): string {
  const { service, packet } = request;
  return service ? `GET ${packet?.host ?? service.replace(/^default\//, '')}${packet?.path ?? ''}` : titleOf(request);
}

/** A journey is worked out once for each request and language, because it has to look back through history. */
const journeys = new WeakMap<FollowedRequest, { readonly language: string; readonly journey: Journey }>();

function cachedJourney(request: FollowedRequest, snapshot: Snapshot, language: string): Journey {
  if (journeys.get(request)?.language !== language)
    journeys.set(request, { language, journey: journeyOf(request, snapshot) });
  return journeys.get(request)!.journey;
}

interface RequestPictureProps extends ViewProps {
  readonly snapshot: Snapshot;
  readonly request: FollowedRequest;
  readonly recent: readonly FollowedRequest[];
}

function RequestPicture({ request, recent, snapshot, room }: RequestPictureProps) {
  const language = useLanguage();
  const [step, setStep] = useState<{ readonly id: number; readonly at: number | undefined }>();
  const journey = cachedJourney(request, snapshot, language);
  const at = step?.id === request.id && journey.steps[step.at ?? -1] ? step.at : undefined;
  const figure = useMemo(() => {
    const go = (next: number | undefined): void => setStep({ id: request.id, at: next });
    const peers = peersOf(journey, recent, snapshot);
    const subject = `${request.by} ${subjectOf(request)}`;
    const stepper = { at, go, isRecording: snapshot.period !== undefined };
    return requestFigure({ world: snapshot.world, journey, peers, stepper }, subject);
  }, [request, journey, recent, snapshot, at]);
  return <FittedPicture figure={figure} room={room} />;
}
