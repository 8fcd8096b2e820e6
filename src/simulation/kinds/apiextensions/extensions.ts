// What a cluster needs only after someone has written a CRD, an admission policy or a webhook configuration.
export { validateBinding, validatePolicy } from '../admissionregistration/policy-validation.ts';
export { webhookErrors } from '../admissionregistration/webhook-validation.ts';
export { customKind } from './custom-resource.ts';
export { customPrinter } from './printer.ts';
export { validateDefinition, validateDefinitionUpdate } from './validate-definition.ts';
