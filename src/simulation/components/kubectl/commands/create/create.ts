import { readJson } from '../../../../apimachinery/json-syntax.ts';
import { badRequest } from '../../../../apimachinery/status.ts';
import { createEdited } from '../../edit/create-edited.ts';
import { bool, changeFlags, fileFlags, selectorFlag, text, validateFlag } from '../../arguments/flags.ts';
import type { Command } from '../../command.ts';
import { fail, type Failure, failWith, failWithAll, usage } from '../../errors.ts';
import { readManifests } from '../../manifest/read.ts';
import { recordFlag } from '../../record.ts';
import type { Session } from '../../session.ts';
import { raw } from '../raw.ts';
import { createOne } from './create-one.ts';
import { configMap, secret } from './data.ts';
import { cronJob, deployment, job } from './workloads.ts';
import { namespace, podDisruptionBudget, priorityClass, quota, serviceAccount } from './small.ts';
import { clusterRole, clusterRoleBinding, ingress, role, roleBinding } from './rbac.ts';
import { service } from './service.ts';
import { token } from './token.ts';

/** Source: kubectl cmd/create/create.go. */
export const create: Command = {
  name: 'create',
  flags: [
    ...changeFlags,
    ...fileFlags,
    selectorFlag,
    validateFlag,
    text('field-manager'),
    bool('save-config'),
    text('raw'),
    bool('edit'),
    recordFlag,
  ],
  subcommands: [
    clusterRole,
    clusterRoleBinding,
    configMap,
    cronJob,
    deployment,
    ingress,
    job,
    namespace,
    podDisruptionBudget,
    priorityClass,
    quota,
    role,
    roleBinding,
    secret,
    service,
    serviceAccount,
    token,
  ],
  *run(session, { args, flags, path }) {
    if (flags.text('raw') !== '') return yield* raw(session, 'create', flags.text('raw'), rawBody(session));
    if (args.length > 0) usage(`Unexpected args: [${args.join(' ')}]`, path);
    if (flags.list('filename').length === 0 && flags.text('kustomize') === '') fail('must specify one of -f and -k');
    if (flags.list('filename').length > 0 && flags.text('kustomize') !== '')
      fail('only one of -f or -k can be specified');
    if (flags.bool('edit')) return yield* createEdited(session, flags);
    const { objects, failures } = yield* readManifests(session, flags);
    const all: Failure[] = [...failures];
    for (const manifest of objects) all.push(...(yield* createOne(session, flags, manifest)));
    if (objects.length === 0 && failures.length === 0) fail('no objects passed to create');
    failWithAll(all);
  },
};

/** Reads the request body from standard input. */
export function rawBody(session: Session): unknown {
  const read = readJson(session.stdin ?? '');
  // A real server would return this error, but here requests carry already parsed bodies.
  return 'value' in read
    ? read.value
    : failWith(badRequest(`couldn't get version/kind; json parse error: ${read.error}`));
}
