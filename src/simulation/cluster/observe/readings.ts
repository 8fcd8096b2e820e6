import type { Reading } from '../../../protocol/insides/readings.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import type { LoadGauge } from '../../contracts/load-gauge.ts';
import { Loads } from './loads.ts';

/** A static pod has one UID on its node and another in the API. */
const MIRROR = 'kubernetes.io/config.mirror';

/** Keeps the `readings` table in step with the objects that the readings are about. */
export class Readings {
  readonly loads = new Loads((pod, reading) => {
    if (reading) this.add(reading);
    else if (this.keys.get(pod)?.delete(`${pod}/@load`)) this.send(`${pod}/@load`, null);
  });
  /** The keys in the table, by the key of their object. */
  private readonly keys = new Map<string, Set<string>>();
  private readonly find: (key: string) => KubeObject | undefined;
  private readonly send: (key: string, reading: Reading | null) => void;

  constructor(find: Readings['find'], send: Readings['send']) {
    this.find = find;
    this.send = send;
  }

  /** Takes what an actor has reported. */
  receive(report: object, nowUs: number): void {
    const known = report as Reading | LoadGauge;
    if (known.type === 'gauge') this.loads.watch(known, nowUs);
    else this.add(known);
  }

  /** Ignores a reading about an object that has been deleted or replaced, as a pod on an unreachable node can be. */
  private add(reading: Reading): void {
    const { about, uid, part } = reading;
    const metadata = this.find(about)?.metadata;
    if (metadata?.uid !== uid && metadata?.annotations?.[MIRROR] !== uid) return;
    const key = `${about}/${part}`;
    this.keys.set(about, (this.keys.get(about) ?? new Set<string>()).add(key));
    this.send(key, reading);
  }

  /** Call this when an object is deleted. */
  forget(about: string): void {
    for (const key of this.keys.get(about) ?? []) this.send(key, null);
    this.keys.delete(about);
  }
}
