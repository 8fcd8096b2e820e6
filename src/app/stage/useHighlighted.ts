import type { Node } from '@xyflow/react';
import { useContext, useMemo } from 'react';
import { useStore } from 'zustand';
import { refersTo, useAppStore } from '../state/index.ts';
import { InvolvedContext } from './involved.ts';
import { useHidden } from './useHidden.ts';

/** These cards draw their own outline. */
const SELF_OUTLINED = /^(worker|service|entry)$/;

/** Outlines or hides the graph nodes that the guide's step names, and fades the others while it replays a message. */
export function useHighlighted(all: Node[]): { readonly highlighting: boolean; readonly nodes: Node[] } {
  const { storyPlayer, highlight } = useAppStore();
  const scene = useStore(storyPlayer.state, (state) => state.scene);
  const shown = useStore(highlight, (state) => state.shown);
  const step = useStore(highlight, (state) => state.step);
  const keys = useContext(InvolvedContext);
  const isHidden = useHidden();
  const nodes = useMemo(() => {
    if (!scene && shown.length === 0 && !step?.length) return all;
    return all.map((node) => {
      const key = targetKeyOf(node);
      // Pods without a node are drawn on the scheduler's card.
      // A load balancer has its Service's key, but isn't hidden with it.
      if (node.type !== 'entry' && isHidden(node.type === 'pending' ? 'control-plane/kube-scheduler' : (key ?? '')))
        return { ...node, hidden: true };
      if (key === undefined) return node;
      if (step?.includes(key) || shown.some((name) => refersTo(name, key)))
        return SELF_OUTLINED.test(node.type!) ? node : { ...node, className: 'is-named' };
      return !scene || scene.subjects.includes(key) || keys.includes(key) ? node : { ...node, className: 'is-faded' };
    });
  }, [all, scene, shown, step, keys, isHidden]);
  return { highlighting: scene !== null, nodes };
}

/** Decorations have no target. */
function targetKeyOf({ domAttributes }: Node): string | undefined {
  const target = (domAttributes as { readonly 'data-target'?: string } | undefined)?.['data-target'];
  return target?.slice(target.indexOf(' ') + 1);
}
