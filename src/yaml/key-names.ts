import { YamlError } from './error.ts';
import { goFloat32 } from './go-number.ts';
import { goSyntax } from './go-syntax.ts';
import type { YamlNode } from './nodes.ts';
import { isWhole, scalarOf } from './scalars.ts';

/**
 * Converts a key to its JSON name, which is always a string: `80: x` becomes `"80"`. Source: sigs.k8s.io/yaml v1.4
 * yaml.go, convertToJSONableObject (behavior and messages).
 */
export function nameOfKey(key: YamlNode, value: YamlNode): string {
  const meant = key.kind === 'alias' ? key.target : key;
  if (meant?.kind !== 'scalar') throw new YamlError(`invalid map key: ${goSyntax(meant)}`, key.start);
  const name = scalarOf(meant);
  if (typeof name === 'number') return isWhole(meant.text) ? String(name) : floatName(name);
  if (name !== null) return String(name);
  const shown = goSyntax(value).replace(/^interface \{\}\(nil\)$/, '<nil>');
  const reason = `unsupported map key of type: %!s(<nil>), key: <nil>, value: ${shown}`;
  throw new YamlError(reason, key.start, reason);
}

/** NaN and the infinities use YAML's names instead of Go's. */
const floatName = (value: number): string =>
  Number.isNaN(value) ? '.nan' : Number.isFinite(value) ? goFloat32(value) : value > 0 ? '.inf' : '-.inf';
