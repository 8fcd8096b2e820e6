import { isStatusFailure } from '../../../apimachinery/status.ts';
import type { Process } from '../../../engine/index.ts';
import type { Definition } from '../../../kinds/apiextensions/version.ts';
import { loopbackContext, SELF } from '../loopback.ts';
import { withCondition } from './conditions.ts';
import { finalize } from './finalizer.ts';
import { awaitsEstablishing, calculateNames } from './naming.ts';
import { type DefinitionControllers, GROUP, RESOURCE } from './controllers.ts';

export function* syncDefinition(controllers: DefinitionControllers, name: string): Process<void> {
  const definition = controllers.server.resources.get(GROUP, RESOURCE)?.cached('', name) as Definition | undefined;
  if (definition === undefined) return;
  if (definition.metadata.deletionTimestamp !== undefined)
    return yield* finalize(controllers.server, definition, (next) => updateStatus(controllers, next));
  const now = controllers.server.clock.now();
  const { acceptedNames, conditions } = calculateNames(definition, controllers.othersOf(definition));
  const named = conditions.reduce(
    (made, condition) => withCondition(made, condition, now),
    withNames(definition, acceptedNames),
  );
  if (named !== definition) return yield* updateStatus(controllers, named);
  if (!awaitsEstablishing(definition)) return;
  yield* updateStatus(
    controllers,
    withCondition(
      definition,
      {
        type: 'Established',
        status: 'True',
        reason: 'InitialNamesAccepted',
        message: 'the initial names have been accepted',
      },
      now,
    ),
  );
}

/** A conflict is ignored because the competing write triggers another sync. */
function* updateStatus(controllers: DefinitionControllers, definition: Definition): Process<void> {
  const { name } = definition.metadata;
  const request = {
    verb: 'update',
    group: GROUP,
    version: 'v1',
    resource: RESOURCE,
    subresource: 'status',
    name,
    body: definition,
    ...SELF,
  } as const;
  const { code, body } = yield* controllers.server.handle(request, loopbackContext(controllers.server));
  if (isStatusFailure(body) && code >= 500) controllers.busy.set(name!, 'again');
}

function withNames(
  definition: Definition,
  acceptedNames: NonNullable<Definition['status']>['acceptedNames'],
): Definition {
  const old = definition.status?.acceptedNames;
  const same =
    old !== undefined && acceptedNames !== undefined && JSON.stringify(old) === JSON.stringify(acceptedNames);
  return same ? definition : { ...definition, status: { ...definition.status, acceptedNames } };
}
