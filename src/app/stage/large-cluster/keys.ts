import { keyOf } from '../../ui/index.ts';
import type { KeyboardEvent } from 'react';
import { strikeAll } from '../../kit/gestures/actions.ts';
import type { Ground } from './scene.ts';
import type { LargeClusterViewStore } from './view.ts';

/**
 * Moves the focus between zones, nodes and pods. ↓ on a zone and Shift+↓ go one level down, and Shift+↑ goes up. Within
 * a level, the usual arrow key handler works, because the neighbors of the focus are in the DOM.
 */
export function moveInGrid(event: KeyboardEvent<HTMLElement>, ground: Ground, view: LargeClusterViewStore): void {
  const element = event.target as HTMLElement;
  const zone = element.dataset['zone'];
  const next = zone === undefined ? fromNode(element, event, ground) : fromZone(Number(zone), event, ground);
  if (next === undefined) {
    if (togglePicked(element, event, view)) return;
    if (event.key === 'Escape' && view.getState().picked.size > 0) view.setState({ picked: new Set() });
    return;
  }
  event.preventDefault();
  event.stopPropagation();
  event.currentTarget.querySelector<HTMLElement>(next)?.focus();
}

/** P powers off all selected nodes if the focused node is one of them. */
function togglePicked(element: HTMLElement, event: KeyboardEvent, view: LargeClusterViewStore): boolean {
  const { picked } = view.getState();
  const name = element.dataset['id'];
  if (
    keyOf(event) !== 'p' ||
    event.ctrlKey ||
    event.metaKey ||
    name === undefined ||
    picked.size < 2 ||
    !picked.has(name)
  )
    return false;
  event.stopPropagation();
  strikeAll('power-off', [...picked]);
  return true;
}

const zoneSelector = (zone: number): string => `[data-zone="${zone}"]`;
const nodeSelector = (name: string): string => `.react-flow__node[data-id="${CSS.escape(name)}"]`;

function fromZone(zone: number, { key }: KeyboardEvent, { rack: { zones } }: Ground): string | undefined {
  if (key === 'ArrowDown' || key === 'Enter') return nodeSelector(zones[zone]!.nodes[0]!);
  const next = zone + ({ ArrowRight: 1, ArrowLeft: -1 }[key] ?? 0);
  return next !== zone && zones[next] ? zoneSelector(next) : undefined;
}

function fromNode(element: HTMLElement, { key, shiftKey }: KeyboardEvent, ground: Ground): string | undefined {
  const node = element.closest<HTMLElement>('.react-flow__node-fleet-cell')?.dataset['id'];
  if (node === undefined || !shiftKey) return undefined;
  const isPod = element.matches('.fleet-pod');
  if (key === 'ArrowUp') return isPod ? nodeSelector(node) : zoneSelector(ground.cellOf(node)!.zone);
  return key === 'ArrowDown' && !isPod ? `${nodeSelector(node)} .fleet-pod` : undefined;
}
