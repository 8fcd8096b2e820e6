import { useStore } from 'zustand';
import { resourceOfKind } from '../../protocol/teaching/stage-names.ts';
import { useAppStore, useConcealed } from '../state/index.ts';

const RUNNING = /^(pods|services|users)$/;
/** Names that the nodes can show by themselves. A node isn't one, because its heartbeats are in the control plane. */
const ON_NODES = /^(deployments|statefulsets|daemonsets|kubelet|containerd|kube-proxy|ip|image|traces|hide)$/;

/** Whether a step's `show` is about pods or their users, and needs nothing that only the control plane draws. */
function isAboutPods(shown: readonly string[]): boolean {
  const kinds = shown.map((name) => name.split('/')[0]!).map((kind) => resourceOfKind(kind) ?? kind);
  return kinds.some((kind) => RUNNING.test(kind)) && kinds.every((kind) => RUNNING.test(kind) || ON_NODES.test(kind));
}

/** Whether a lesson's step gives the stage to the nodes. A challenge needs the workloads in etcd's card. */
export function useIsAboutPods(): boolean {
  const { highlight, lesson, storyPlayer } = useAppStore();
  const isInLesson = useStore(lesson, ({ id }) => id !== '');
  const isTold = useStore(storyPlayer.state, ({ story, scene }) => story !== null || scene !== null);
  const isConcealed = useConcealed();
  return useStore(highlight, ({ shown }) => isAboutPods(shown)) && isInLesson && !isTold && !isConcealed;
}
