import type { CSSProperties } from 'react';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../registry/components/use-app-store.ts';
import { classNames } from '../../stage/class-names.ts';
import { isLost, nodeView } from '../../stage/node-view.ts';
import { podView } from '../../stage/pod-view.ts';
import { cssColor, useAssignedColors, versionOf } from '../../stage/workload-colors.ts';
import { useSnapshot } from '../drawing/snapshot.ts';

const MAX_NODES = 4;
const MAX_PODS = 6;

/** The cluster at a glance, beside the tabs of the other views. Pressing it returns to the Cluster view. */
export function Miniature() {
  const { t } = useTexts('views');
  const { view } = useAppStore();
  const { world, largeCluster, subjects } = useSnapshot();
  const colors = useAssignedColors(world);
  const nodes = world.machinesByRole.keys('worker').map((name) => {
    const pods = world.podsByNode.keys(name).filter((key) => !key.startsWith('pods/kube-system/'));
    const isDown = !largeCluster.exists && isLost(world.get('machines', name), nodeView(world.object(`nodes/${name}`)));
    return { name, pods, isDown, isSubject: [`nodes/${name}`, ...pods].includes(subjects[0] ?? '') };
  });
  const urgent = nodes.filter(({ isDown, isSubject }) => isDown || isSubject);
  const shown = new Set([...new Set([...urgent, ...nodes])].slice(0, MAX_NODES));
  return (
    <button
      type="button"
      className="miniature"
      aria-label={t('toCluster')}
      title={t('toCluster')}
      onClick={() => view.setState({ name: 'cluster', subject: undefined })}
    >
      {nodes
        .filter((node) => shown.has(node))
        .map(({ name, pods, isDown, isSubject }) => (
          <span key={name} className={classNames('miniature__node', isDown && 'is-down', isSubject && 'is-subject')}>
            {pods.slice(0, MAX_PODS).map((key) => {
              const pod = world.object(key)!;
              const style = { '--workload': cssColor(colors.get(versionOf(pod))) } as CSSProperties;
              return <i key={key} className={podView(pod).ready && !isDown ? 'is-ready' : undefined} style={style} />;
            })}
          </span>
        ))}
      {nodes.length > MAX_NODES && <span data-text={`+${nodes.length - MAX_NODES}`} />}
    </button>
  );
}
