import { useStore } from 'zustand';
import type { ObjectRecord } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { useSliderGesture } from '../../state/hooks/use-slider-gesture.ts';
import { rulesOf, shiftLine, visitsBy, type Share } from '../../kit/routing/gateway.ts';
import { routerStatus } from '../../kit/routing/status.ts';
import { visitsTo } from '../../kit/routing/visits.ts';
import { mayChange, store, useLocked, voidsStorm } from '../../state/index.ts';
import { Button, Slider } from '../../ui/index.ts';
import './routes.css';

const INGRESS_CONTROLLER = 'examples/ingress-nginx.yaml';
/** Installs the controller and its GatewayClass. The CRDs must already exist, since there is a Gateway. */
const INSTALL_GATEWAY_CONTROLLER =
  'kubectl apply -f https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/v1.6.2/deploy/default/deploy.yaml';

/** Subscribes to the objects that decide whether a controller handles a router. */
function useControllers(): void {
  const { byResource, readyPods } = store().world;
  useStore(byResource.cell('services'));
  useStore(byResource.cell('ingressclasses'));
  useStore(byResource.cell('gatewayclasses'));
  useStore(byResource.cell('gateways'));
  useStore(readyPods.cell(''));
}

/** The status and the actions of an Ingress, a Gateway or an HTTPRoute. The Network view draws its rules. */
export function RouterActions({ objectKey }: { readonly objectKey: string }) {
  const { t } = useTexts('panels');
  const { world } = store();
  const record = useStore(world.cell('objects', objectKey));
  const isLocked = useLocked();
  const canSendTraffic = !useStore(store().playback, voidsStorm('traffic')) && !isLocked;
  useControllers();
  if (!record) return null;
  const { isServed, needsController, text } = routerStatus(record, world);
  const [isIngress, isRoute] = [record.resource === 'ingresses', record.resource === 'httproutes'];
  const visits = isIngress ? visitsTo(record, world) : isRoute && visitsBy(record, world);
  return (
    <section className="routes" aria-label={t('ingress.title')}>
      <p className={`card--well explain__now tone--${isServed ? 'ok' : 'bad'}`}>{text}</p>
      {needsController && !isLocked && (isIngress ? <InstallIngressController /> : <InstallGatewayController />)}
      {isRoute &&
        mayChange(objectKey) &&
        rulesOf(record, world).map(
          ({ from, shares }, at) =>
            shares.length === 2 && <Shift key={at} record={record} at={at} from={from} share={shares[1]!} />,
        )}
      {isServed && canSendTraffic && visits && (
        <Button onClick={() => void store().actAndNotify(visits, `kubeglass.command(${JSON.stringify(visits)})`)}>
          {t('ingress.visit')}
        </Button>
      )}
    </section>
  );
}

/** Applies the controller manifest from the terminal's example files. */
function InstallIngressController() {
  const { t } = useTexts('panels');
  const { t: tVersions } = useTexts('versions');
  const line = `kubectl apply -f ${INGRESS_CONTROLLER}`;
  const install = async (): Promise<void> => {
    const { files } = await store().session.ask({ about: 'files' });
    const manifest = files.find(({ path }) => path.endsWith(INGRESS_CONTROLLER))?.text;
    if (manifest !== undefined) await store().actAndNotify({ type: 'apply', manifest }, line);
  };
  return (
    <>
      <Button title={line} onClick={() => void install().catch(() => undefined)}>
        {t('ingress.install')}
      </Button>
      <p className="soft">{tVersions('ingressNginx')}</p>
    </>
  );
}

function InstallGatewayController() {
  const { t } = useTexts('panels');
  const line = INSTALL_GATEWAY_CONTROLLER;
  return (
    <Button title={line} onClick={() => void store().actAndNotify({ type: 'kubectl', line }, line)}>
      {t('ingress.install')}
    </Button>
  );
}

interface ShiftProps {
  readonly record: ObjectRecord;
  /** The rule's index, and what it matches. */
  readonly at: number;
  readonly from: string;
  readonly share: Share;
}

/** Enough for the gateway to reload, and for requests to show the new shares. */
const SHIFT_EFFECT_US = 10_000_000;

/** Shifts traffic from a rule's first backend to its second, as in a canary release. */
function Shift({ record, at, from, share }: ShiftProps) {
  const { t } = useTexts('panels');
  const { dragged, move, hold } = useSliderGesture({
    effectUs: SHIFT_EFFECT_US,
    commandOf: (to) => {
      const line = shiftLine(record, at, to);
      return { command: { type: 'kubectl', line }, code: line };
    },
  });
  const percent = dragged ?? share.percent;
  return (
    <div className="routes__shift">
      <b className="mono">{from}</b>
      <span aria-hidden="true">{t('gateway.shift', { name: share.to, percent })}</span>
      <Slider
        label={t('gateway.shiftLabel', { name: share.to })}
        value={percent}
        min={0}
        max={100}
        step={10}
        valueText={`${percent} %`}
        onChange={move}
        onHold={hold}
      />
    </div>
  );
}
