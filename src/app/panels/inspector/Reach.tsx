import { useStore } from 'zustand';
import type { ReachSide } from '../../../protocol/index.ts';
import { arePoliciesEnforced } from '../../../read-cluster/nodes.ts';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import { useDetails } from '../../kit/components/inside/useDetails.ts';
import { useInspection } from '../../kit/components/use-inspection.ts';
import { useTexts } from '../../i18n/index.ts';
import { store, type Target } from '../../state/index.ts';
import { Button } from '../../ui/index.ts';
import { Link } from './Link.tsx';

/** Above this limit, a count is shown instead of pod names. */
const MOST_NAMED = 8;

/**
 * Shows a pod's allowed incoming and outgoing traffic. For a NetworkPolicy that isn't enforced, offers to switch to a
 * network plugin that enforces it.
 */
export function Reach({ target: { kind, key } }: { readonly target: Target }) {
  const isEnforced = useStore(store().playback, ({ topology }) => arePoliciesEnforced(store().world, topology));
  const record = useStore(store().world.cell('objects', key));
  if (kind !== 'object' || !record) return null;
  if (key.startsWith('networkpolicies/')) return isEnforced ? null : <Enforce />;
  const node = key.startsWith('pods/') && !record.object['spec']?.hostNetwork ? nodeNameOf(record) : undefined;
  return isEnforced && node ? <PodReach pod={key} node={node} /> : null;
}

/** Restarts the session with the same commands on a network plugin that enforces policies. */
function Enforce() {
  const { t } = useTexts('panels');
  const { session } = store();
  if (session.isServed) return null;
  const again = (): void => {
    const { version, seed, naming, revision, topology, commands, playheadUs } = session.file;
    store().start({
      version,
      seed,
      naming,
      revision,
      topology: { ...topology, networkPlugin: 'policy' },
      commands,
      playheadUs,
    });
  };
  return (
    <Button className="reach__enforce" title="networkPlugin: policy" onClick={again}>
      {t('reach.enforce')}
    </Button>
  );
}

function PodReach({ pod, node }: { readonly pod: string; readonly node: string }) {
  const { t } = useTexts('panels');
  const actor = `${node}/cni`;
  const policies = useInspection(actor, 'cni')?.policies ?? 0;
  const reach = useDetails('cni', actor, pod as `pods/${string}`);
  if (policies === 0 || !reach) return null;
  return (
    <section className="reach">
      <Side title={t('reach.in')} side={reach.ingress} pod={pod} />
      <Side title={t('reach.out')} side={reach.egress} pod={pod} />
    </section>
  );
}

function Side({ title, side, pod }: { readonly title: string; readonly side: ReachSide; readonly pod: string }) {
  const { t } = useTexts('panels');
  const { namespace } = splitObjectKey(pod);
  const { policies, pods, more, outside } = side;
  const others = pods.length - MOST_NAMED;
  return (
    <>
      <h3 className="facts__title">{title}</h3>
      {policies.length === 0 ? (
        <p>{t('reach.open')}</p>
      ) : (
        <p>
          {pods.length === 0 && !outside && t('reach.nobody')}
          {pods.slice(0, MOST_NAMED).map((name) => (
            <Link
              key={name}
              to={`pods/${name}`}
              name={name.startsWith(`${namespace}/`) ? splitObjectKey(`pods/${name}`).name : name}
            />
          ))}
          {others > 0 && <span>{t('reach.more', { count: others, more: more ? '+' : '' })}</span>}
          {outside && <span>{t('reach.outside')}</span>}
        </p>
      )}
      {policies.length > 0 && (
        <p className="soft">
          {t('reach.by')}{' '}
          {policies.slice(0, MOST_NAMED).map((name) => (
            <Link key={name} to={`networkpolicies/${namespace}/${name}`} name={name} />
          ))}
        </p>
      )}
    </>
  );
}
