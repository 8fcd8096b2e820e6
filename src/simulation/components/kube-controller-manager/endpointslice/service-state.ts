import type { PodObject } from '../pod-state.ts';
import { portKey, type SliceObject } from './endpoint.ts';
import type { PlacedSlice } from './placement.ts';

interface HeldSlice extends PlacedSlice {
  readonly object: SliceObject;
}

/**
 * The controller's state for one Service: its latest known slices, each pod's slice, and the pods that changed. The
 * controller's own writes are recorded from their responses, so a lagging watch isn't a problem.
 */
export class ServiceState {
  readonly slices = new Map<string, HeldSlice>();
  /** Slice name by pod uid. */
  readonly placed = new Map<string, string>();
  /** The pods to recheck, by UID. A deleted pod is undefined. */
  dirty = new Map<string, PodObject | undefined>();
  /** True if all pods must be rechecked. */
  full = true;
  /** Slices seen while a write was in flight, because the watch event can arrive before the response. */
  private readonly seenMeanwhile: SliceObject[] = [];
  private writing = 0;

  /** Starts a write. Watch events are buffered until its response arrives. */
  beginWrite(): void {
    this.writing++;
  }

  /** Ends a write and returns the slices that other clients wrote in the meantime. */
  endWrite(written: SliceObject | undefined): SliceObject[] {
    if (written) this.put(written);
    if (--this.writing > 0) return [];
    return this.seenMeanwhile.splice(0).filter((slice) => this.isNews(slice));
  }

  /** Returns true if the slice is newer than the known one. During a write, it's buffered instead. */
  sees(object: SliceObject): boolean {
    if (!this.isNews(object)) return false;
    if (this.writing > 0) this.seenMeanwhile.push(object);
    return this.writing === 0;
  }

  put(object: SliceObject): void {
    const name = object.metadata.name!;
    this.forgetPlaces(name);
    const endpoints = object.endpoints ?? [];
    this.slices.set(name, { name, object, endpoints, portKey: portKey(object.ports) });
    for (const endpoint of endpoints) if (endpoint.targetRef?.uid) this.placed.set(endpoint.targetRef.uid, name);
  }

  remove(name: string): void {
    this.forgetPlaces(name);
    this.slices.delete(name);
  }

  /** Returns false if the slice is already known or is older. */
  private isNews(object: SliceObject): boolean {
    const held = this.slices.get(object.metadata.name!);
    return !held || Number(held.object.metadata.resourceVersion) < Number(object.metadata.resourceVersion);
  }

  private forgetPlaces(name: string): void {
    const held = this.slices.get(name);
    if (!held) return;
    for (const { targetRef } of held.endpoints)
      if (targetRef?.uid && this.placed.get(targetRef.uid) === name) this.placed.delete(targetRef.uid);
  }
}
