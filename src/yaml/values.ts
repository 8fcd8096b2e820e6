import { YamlError } from './error.ts';
import { nameOfKey } from './key-names.ts';
import { CORE_TAGS, type MappingNode, type ScalarNode, type YamlNode } from './nodes.ts';
import { type Scalar, scalarOf } from './scalars.ts';

/** Limits alias expansion as goyaml does. Source: goyaml.v2 decode.go, allowedAliasRatio. */
const [FEW_STEPS, MANY_STEPS] = [400_000, 4_000_000];
const allowedRatio = (steps: number): number =>
  steps <= FEW_STEPS
    ? 0.99
    : steps >= MANY_STEPS
      ? 0.1
      : 0.99 - (0.89 * (steps - FEW_STEPS)) / (MANY_STEPS - FEW_STEPS);

type Fields = Record<string, unknown>;

interface Built {
  readonly value: unknown;
  /** The steps that building the value took. Each alias to it counts them again. */
  readonly steps: number;
}

/**
 * Converts a document to JSON as YAMLToJSON in sigs.k8s.io/yaml v1.4 does. Aliased values are shared, not copied.
 * Of a repeated key, the last value wins. `root` may also be a part of a document. Throws a YamlError.
 */
export function valueOf(root: YamlNode | undefined): unknown {
  return root === undefined ? null : new Builder().value(root);
}

class Builder {
  readonly #built = new Map<YamlNode, Built>();
  #steps = 0;
  #aliased = 0;

  value(node: YamlNode): unknown {
    const before = this.#steps++;
    const value = this.#plainValue(node);
    if (node.isNamed) this.#built.set(node, { value, steps: this.#steps - before });
    return value;
  }

  #plainValue(node: YamlNode): unknown {
    switch (node.kind) {
      case 'scalar':
        return jsonScalar(node);
      case 'sequence':
        return node.items.map((item) => this.value(item));
      case 'mapping':
        return this.#mapping(node);
      case 'alias':
        return this.#again(node.name, node.target, node.start);
    }
  }

  #again(name: string, target: YamlNode | undefined, offset: number): unknown {
    if (target === undefined) throw new YamlError(`anchor '${name}' value contains itself`, offset);
    if (!this.#built.has(target)) this.value(target);
    const built = this.#built.get(target)!;
    this.#steps += built.steps;
    this.#aliased += built.steps;
    if (this.#aliased > 100 && this.#steps > 1000 && this.#aliased > allowedRatio(this.#steps) * this.#steps)
      throw new YamlError('document contains excessive aliasing', offset);
    return built.value;
  }

  #mapping({ pairs }: MappingNode): Fields {
    const fields: Fields = {};
    for (const [key, value] of pairs) {
      if (isMerge(key)) {
        this.#merge(fields, value);
        continue;
      }
      this.#steps++;
      put(fields, nameOfKey(key, value), this.value(value));
    }
    return fields;
  }

  #merge(fields: Fields, node: YamlNode): void {
    const source = node.kind === 'alias' ? node.target : node;
    const parts = source?.kind === 'sequence' ? source.items.toReversed() : [node];
    for (const part of parts) {
      const meant = part.kind === 'alias' ? part.target : part;
      if (meant?.kind !== 'mapping')
        throw new YamlError('map merge requires map or sequence of maps as the value', part.start);
      for (const [name, value] of Object.entries(this.value(part) as Fields)) put(fields, name, value);
    }
  }
}

/** Treats `__proto__` as an ordinary key. */
function put(fields: Fields, name: string, value: unknown): void {
  if (name !== '__proto__') fields[name] = value;
  else Object.defineProperty(fields, name, { value, enumerable: true, configurable: true, writable: true });
}

export const isMerge = (key: YamlNode): boolean =>
  key.kind === 'scalar' && key.text === '<<' && (key.tag === undefined ? key.plain : key.tag === `${CORE_TAGS}merge`);

/** JSON has no infinity. */
function jsonScalar(node: ScalarNode): Scalar {
  const value = scalarOf(node);
  if (typeof value !== 'number' || Number.isFinite(value)) return value;
  const reason = `json: unsupported value: ${Number.isNaN(value) ? 'NaN' : value > 0 ? '+Inf' : '-Inf'}`;
  throw new YamlError(reason, node.start, reason);
}
