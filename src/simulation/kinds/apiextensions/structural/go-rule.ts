import { goPointer, GoText, quote } from '../../../apimachinery/go-format.ts';
import type { ValidationRule } from './schema.ts';

/** Formats a rule like Go's %#v, with pointers as nil or a placeholder address. */
export function goRule({
  rule,
  message = '',
  messageExpression = '',
  reason,
  fieldPath = '',
  optionalOldSelf,
}: ValidationRule): GoText {
  return new GoText(
    `apiextensions.ValidationRule{Rule:${quote(rule)}, Message:${quote(message)}, MessageExpression:${quote(messageExpression)}, Reason:${goPointer('apiextensions.FieldValueErrorReason', reason)}, FieldPath:${quote(fieldPath)}, OptionalOldSelf:${goPointer('bool', optionalOldSelf)}}`,
  );
}
