import { getOrInsert } from '../../../protocol/collections.ts';
import { compareElements, fieldElement, type PathElement } from './path-element.ts';
import type { MergeType } from './merge-type.ts';

type Children = ReadonlyMap<PathElement, FieldSet>;

const NONE: Children = new Map();

/**
 * An immutable set of field paths, stored as a tree whose subtrees can be shared between sets. `own` is true if the
 * path to this node is itself a member. Source: structured-merge-diff fieldpath/set.go.
 */
export class FieldSet {
  static readonly empty = new FieldSet(false, NONE);
  static readonly leaf = new FieldSet(true, NONE);

  readonly own: boolean;
  readonly children: Children;

  private constructor(own: boolean, children: Children) {
    this.own = own;
    this.children = children;
  }

  static of(own: boolean, children: Children): FieldSet {
    if (children.size === 0) return own ? FieldSet.leaf : FieldSet.empty;
    return new FieldSet(own, children);
  }

  /** Builds a set from paths of field names: fields(['metadata', 'name'], ['status']). */
  static fields(...paths: readonly (readonly string[])[]): FieldSet {
    return paths.reduce((set, path) => set.union(onePath(path.map(fieldElement))), FieldSet.empty);
  }

  get isEmpty(): boolean {
    return !this.own && this.children.size === 0;
  }

  /** Returns the subset rooted at that element. */
  at(element: PathElement): FieldSet {
    return this.children.get(element) ?? FieldSet.empty;
  }

  has(path: readonly PathElement[]): boolean {
    return path.reduce<FieldSet>((set, element) => set.at(element), this).own;
  }

  union(other: FieldSet): FieldSet {
    if (other === this || other.isEmpty) return this;
    if (this.isEmpty) return other;
    const children = new Map(this.children);
    for (const [element, set] of other.children) children.set(element, this.at(element).union(set));
    return FieldSet.of(this.own || other.own, children);
  }

  intersect(other: FieldSet): FieldSet {
    if (other === this) return this;
    const children = new Map<PathElement, FieldSet>();
    for (const [element, set] of this.children) {
      const common = set.intersect(other.at(element));
      if (!common.isEmpty) children.set(element, common);
    }
    return FieldSet.of(this.own && other.own, children);
  }

  /** Removes the paths in `other` but keeps their descendants. */
  minus(other: FieldSet): FieldSet {
    return this.without(other, false);
  }

  /** Removes the paths in `other` and their descendants. */
  minusBelow(other: FieldSet): FieldSet {
    return this.without(other, true);
  }

  private without(other: FieldSet, below: boolean): FieldSet {
    if (other.isEmpty || this.isEmpty) return this;
    if (below && other.own) return FieldSet.empty;
    let children: Map<PathElement, FieldSet> | undefined;
    for (const [element, gone] of other.children) {
      const set = this.children.get(element);
      const rest = set?.without(gone, below);
      if (rest === set) continue;
      children ??= new Map(this.children);
      if (rest!.isEmpty) children.delete(element);
      else children.set(element, rest!);
    }
    const own = this.own && !other.own;
    return children === undefined && own === this.own ? this : FieldSet.of(own, children ?? this.children);
  }

  /**
   * Adds the named fields that lead to each path, so that owning part of a struct counts as owning the struct. Source:
   * fieldpath/set.go, EnsureNamedFieldsAreMembers.
   */
  withNamedFields(type: MergeType): FieldSet {
    const children = new Map<PathElement, FieldSet>();
    for (const [element, set] of this.children) {
      const [inner, named] = below(type, element);
      const deeper = set.withNamedFields(inner);
      children.set(element, named ? FieldSet.of(true, deeper.children) : deeper);
    }
    return FieldSet.of(this.own, children);
  }

  equals(other: FieldSet): boolean {
    if (this === other) return true;
    if (this.own !== other.own || this.children.size !== other.children.size) return false;
    for (const [element, set] of this.children) if (!other.children.get(element)?.equals(set)) return false;
    return true;
  }

  /** Returns all paths in order: at each node, its direct members come before deeper paths. */
  paths(): PathElement[][] {
    const found: PathElement[][] = [];
    this.collect([], found);
    return found;
  }

  private collect(prefix: readonly PathElement[], found: PathElement[][]): void {
    const elements = this.elements();
    for (const element of elements) if (this.at(element).own) found.push([...prefix, element]);
    for (const element of elements) this.at(element).collect([...prefix, element], found);
  }

  /** Returns the child elements, sorted. */
  elements(): PathElement[] {
    return [...this.children.keys()].sort(compareElements);
  }
}

function onePath(path: readonly PathElement[]): FieldSet {
  return path.reduceRight((set, element) => FieldSet.of(false, new Map([[element, set]])), FieldSet.leaf);
}

const ANY: MergeType = { kind: 'any' };

/** Returns an element's type, and whether the schema names the element as a field. */
function below(type: MergeType, element: PathElement): [MergeType, boolean] {
  if (type.kind === 'list') return [type.item, false];
  if (type.kind !== 'map' || element[0] !== 'f') return [ANY, false];
  const field = type.fields.get(element.slice(2));
  return [field?.type ?? type.item ?? ANY, field !== undefined];
}

interface Growing {
  own: boolean;
  readonly children: Map<PathElement, Growing>;
}

/** The current path of a traversal, as a linked list from the last element back to the root. */
export interface Trail {
  readonly element: PathElement;
  readonly before: Trail | undefined;
}

/** Gathers paths into a set. */
export class FieldSetBuilder {
  private root: Growing | undefined;

  /** Adds the path. The root is never a member. */
  insert(trail: Trail | undefined): void {
    if (trail !== undefined) this.place(trail).own = true;
  }

  get set(): FieldSet {
    return this.root === undefined ? FieldSet.empty : grown(this.root);
  }

  private place(trail: Trail | undefined): Growing {
    if (trail === undefined) return (this.root ??= { own: false, children: new Map() });
    const { children } = this.place(trail.before);
    return getOrInsert(children, trail.element, () => ({ own: false, children: new Map() }));
  }
}

function grown({ own, children }: Growing): FieldSet {
  if (children.size === 0) return FieldSet.of(own, NONE);
  const sets = new Map<PathElement, FieldSet>();
  for (const [element, child] of children) sets.set(element, grown(child));
  return FieldSet.of(own, sets);
}
