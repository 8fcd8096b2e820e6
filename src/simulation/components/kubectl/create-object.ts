import { apiVersionOf } from '../../apimachinery/group.ts';
import { goEscaped } from '../../apimachinery/json-escapes.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import { isStatusFailure } from '../../apimachinery/status.ts';
import type { Process } from '../../engine/index.ts';
import { withReleaseTimes } from '../../kinds/schema/null-times.ts';
import { type Mapping } from './arguments/mapping.ts';
import { inGoOrder } from '../../kinds/schema/in-go-order.ts';
import { jsonInOrder } from './printers/json.ts';
import type { Flags } from './arguments/parse.ts';
import { changeQuery, dryRunOf, printChange } from './change.ts';
import { fail, failWith } from './errors.ts';
import { LAST_APPLIED } from './last-applied.ts';
import { recorded } from './record.ts';
import { placeOf, type Session } from './session.ts';

/** Options for `kubectl create`. Most generators prefix the server's error, as in 'failed to create configmap: …'. */
export interface CreateOptions {
  /** The error prefix, such as 'failed to create configmap: '. If absent, the server's error is printed as it is. */
  readonly context?: string;
  readonly word?: string;
  /** If false, --save-config has no effect on a client dry run. */
  readonly remembersDryRuns?: boolean;
}

/** Creates an object that kubectl generated and prints the result. */
export function* createObject(
  session: Session,
  flags: Flags,
  mapping: Mapping,
  generated: KubeObject,
  manager: string,
  options: CreateOptions = {},
): Process<void> {
  const made = withReleaseTimes(generated, session.release);
  const object = recorded(
    session,
    flags.bool('save-config') && (options.remembersDryRuns !== false || dryRunOf(flags) !== 'client')
      ? asMade(made, session)
      : made,
  );
  const word = options.word ?? 'created';
  if (dryRunOf(flags) === 'client') return print(session, flags, mapping, shown(object, session), word);
  const query = changeQuery(flags, manager);
  const reply = yield* session.send({ ...placeOf(mapping, session.namespace), verb: 'create', body: object, query });
  if (isStatusFailure(reply)) {
    if (options.context !== undefined) fail(`${options.context}${reply.message}`);
    failWith(reply);
  }
  print(session, flags, mapping, reply as KubeObject, word);
}

/** Adds the last-applied annotation to a generated object, in Go's field order and without an implicit namespace. */
function asMade(made: KubeObject, session: Session): KubeObject {
  const { namespace: _, ...bare } = made.metadata;
  const text = goEscaped(JSON.stringify(inGoOrder(session.namespaceGiven ? made : { ...made, metadata: bare })));
  return {
    ...made,
    metadata: { ...made.metadata, annotations: { ...made.metadata.annotations, [LAST_APPLIED]: `${text}\n` } },
  };
}

/** kubectl prints typed objects in Go's field order. */
function print(session: Session, flags: Flags, mapping: Mapping, object: KubeObject, word: string): void {
  if (flags.text('output') !== 'json') return printChange(session, flags, mapping, object, word);
  const { managedFields: _, ...metadata } = object.metadata;
  session.out(
    jsonInOrder(
      inGoOrder({
        ...object,
        kind: object.kind ?? mapping.kind,
        apiVersion: object.apiVersion ?? apiVersionOf(mapping),
        metadata,
      }),
    ),
  );
}

/** Removes the resourceVersion, as kubectl does before a create. Source: cli-runtime resource/helper.go, Create. */
export function unversioned(object: KubeObject): KubeObject {
  const { resourceVersion, ...metadata } = object.metadata;
  return resourceVersion === undefined ? object : { ...object, metadata };
}

/** Removes the namespace unless it was given explicitly. */
function shown(object: KubeObject, session: Session): KubeObject {
  if (session.namespaceGiven) return object;
  const { namespace, ...metadata } = object.metadata;
  void namespace;
  return { ...object, metadata };
}
