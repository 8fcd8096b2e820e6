import {
  isHollow,
  isMap,
  type JsonMap,
  type ListType,
  type MapType,
  type MergeType,
  typeOf,
  typeOfKey,
} from './merge-type.ts';
import { isUnnamed, itemElement, type PathElement } from './path-element.ts';

/**
 * Merges the applied configuration into the live object. Returns the same object if nothing changes. Source:
 * structured-merge-diff typed/merge.go.
 */
export function mergeValues(type: MergeType, live: unknown, config: unknown): unknown {
  if (config === undefined || live === config) return live;
  if (live === undefined) return config;
  const known = typeOf(type, config);
  if (known.kind === 'scalar' || known.atomic || (isHollow(live) && isHollow(config))) return config;
  if (config === null) return live;
  return known.kind === 'map' ? mergeMaps(known, live, config as JsonMap) : mergeLists(known, live, config);
}

function mergeMaps(type: MapType, live: unknown, config: JsonMap): unknown {
  if (!isMap(live)) return config;
  const merged: Record<string, unknown> = { ...live };
  let same = true;
  for (const key of Object.keys(config)) {
    merged[key] = mergeValues(typeOfKey(type, key) ?? { kind: 'any' }, live[key], config[key]);
    same &&= merged[key] === live[key];
  }
  return same ? live : merged;
}

/** Items in both lists follow the configuration's order. Items only in the live list stay between their neighbors. */
function mergeLists(type: ListType, live: unknown, config: unknown): unknown {
  if (!Array.isArray(live) || !Array.isArray(config)) return config;
  const merger = new ListMerger(type, live, config);
  const merged = merger.merged();
  return merged.length === live.length && merged.every((item, i) => item === live[i]) ? live : merged;
}

interface Item {
  readonly element: PathElement;
  readonly value: unknown;
}

class ListMerger {
  private readonly type: ListType;
  private readonly live: readonly Item[];
  private readonly config: readonly Item[];
  private readonly liveByElement: ReadonlyMap<PathElement, unknown>;
  /** The elements in both lists that aren't merged yet, in the configuration's order. */
  private readonly shared: PathElement[];
  private readonly wanted: ReadonlySet<PathElement>;

  constructor(type: ListType, live: readonly unknown[], config: readonly unknown[]) {
    this.type = type;
    this.live = itemsOf(type, live);
    this.config = itemsOf(type, config);
    this.liveByElement = new Map(this.live.map(({ element, value }) => [element, value]));
    this.wanted = new Set(this.config.map(({ element }) => element));
    this.shared = this.config.filter(({ element }) => this.liveByElement.has(element)).map(({ element }) => element);
  }

  merged(): unknown[] {
    const out: unknown[] = [];
    let next = 0;
    for (const { element, value } of this.live) {
      if (!this.wanted.has(element)) out.push(value);
      else if (element === this.shared[0]) next = this.takeUntil(element, next, out);
    }
    for (const item of this.config.slice(next)) out.push(this.mergedItem(item));
    return out;
  }

  /** Appends the configuration's items up to and including `element`. Returns the index after it. */
  private takeUntil(element: PathElement, from: number, out: unknown[]): number {
    this.shared.shift();
    for (let i = from; ; i++) {
      out.push(this.mergedItem(this.config[i]));
      if (this.config[i].element === element) return i + 1;
    }
  }

  private mergedItem({ element, value }: Item): unknown {
    return mergeValues(this.type.item, this.liveByElement.get(element), value);
  }
}

function itemsOf(type: ListType, list: readonly unknown[]): Item[] {
  return list.flatMap((value) => {
    const element = itemElement(type, value);
    return isUnnamed(element) ? [] : [{ element, value }];
  });
}
