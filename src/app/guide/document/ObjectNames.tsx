import { createContext, useContext, useEffect, type ReactNode } from 'react';
import { store } from '../../state/index.ts';

/** Whether names in the text refer to objects on the stage. */
export const ObjectNamesContext = createContext(false);

/** If objects of several kinds have the same name, the first of these is meant. */
const RESOURCES = [
  'deployments',
  'statefulsets',
  'daemonsets',
  'jobs',
  'nodes',
  'pods',
  'replicasets',
  'configmaps',
  'secrets',
  'persistentvolumeclaims',
  'services',
  'ingresses',
  'networkpolicies',
  'poddisruptionbudgets',
];

/** A name in quotes, or one with a hyphen such as node-2. A plain word could be an ordinary noun. */
const NAME = /("[a-z][a-z0-9.-]*"|\([a-z][a-z0-9]*(?:-[a-z0-9]+)+\)|\b[a-z][a-z0-9]*(?:-[a-z0-9]+)+\b)/;

/** The key of the user's object with this name. The text before the name may say which kind it is. */
function keyOf(name: string, before: string): string | undefined {
  const { world } = store();
  const keys = RESOURCES.map((resource) =>
    resource === 'nodes' ? `nodes/${name}` : `${resource}/default/${name}`,
  ).filter((key) => world.object(key) !== undefined);
  return keys.find((key) => before.trimEnd().endsWith(world.object(key)!.object.kind)) ?? keys[0];
}

/** Highlights the object called `name` on the stage while the pointer is on its children. */
export function ObjectName({
  name,
  before = '',
  children,
}: {
  readonly name: string;
  readonly before?: string;
  readonly children: ReactNode;
}) {
  const key = useContext(ObjectNamesContext) ? keyOf(name, before) : undefined;
  useEffect(() => (key === undefined ? undefined : () => leave(key)), [key]);
  if (key === undefined) return children;
  return (
    <span
      className="object-name"
      data-short={name.length < 28 || undefined}
      onPointerEnter={() => store().highlight.setState({ hovered: key })}
      onPointerLeave={() => leave(key)}
    >
      {children}
    </span>
  );
}

function leave(key: string): void {
  const { highlight } = store();
  if (highlight.getState().hovered === key) highlight.setState({ hovered: null });
}

/** Text in which the names of objects highlight them. */
export const withObjectNames = (text: string): ReactNode =>
  text.split(NAME).map((part, index, parts) =>
    index % 2 === 0 ? (
      part
    ) : (
      <ObjectName key={index} name={part.replace(/["()]/g, '')} before={parts[index - 1]!}>
        {part}
      </ObjectName>
    ),
  );
