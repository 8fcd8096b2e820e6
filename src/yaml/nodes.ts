interface Written {
  /** The offset of the first character. `end` is the offset after the last. */
  readonly start: number;
  readonly end: number;
  /** Whether it has an anchor that aliases can refer to. */
  readonly isNamed?: boolean;
  /** `tag:yaml.org,2002:int` or a custom tag. Undefined if none is written. */
  readonly tag?: string;
}

export interface ScalarNode extends Written {
  readonly kind: 'scalar';
  readonly text: string;
  /** Whether it's unquoted, so that it may resolve to a number, a boolean or null. */
  readonly plain: boolean;
}

export interface SequenceNode extends Written {
  readonly kind: 'sequence';
  readonly items: readonly YamlNode[];
}

export interface MappingNode extends Written {
  readonly kind: 'mapping';
  readonly pairs: readonly (readonly [key: YamlNode, value: YamlNode])[];
}

/** `*name`. `target` is the anchored node, or undefined if the alias is inside that node. */
interface AliasNode extends Written {
  readonly kind: 'alias';
  readonly name: string;
  readonly target: YamlNode | undefined;
}

export type YamlNode = ScalarNode | SequenceNode | MappingNode | AliasNode;

/** The prefix that `!!` expands to. */
export const CORE_TAGS = 'tag:yaml.org,2002:';
