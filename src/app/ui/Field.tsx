import { useId, useState, type HTMLInputTypeAttribute } from 'react';

export interface FieldProps {
  readonly label: string;
  readonly value: string;
  readonly onChange: (value: string) => void;
  /** The validation error, including the allowed limit. */
  readonly problem?: string | undefined;
  /** The default that applies while the field is empty. */
  readonly usual?: string;
  readonly unit?: string;
  readonly type?: HTMLInputTypeAttribute;
  readonly mono?: boolean;
  readonly wide?: boolean;
}

/** A text field. It shows the raw input while the user types, and the normalized value afterward. */
export function Field({
  label,
  value,
  onChange,
  problem,
  usual,
  unit,
  type = 'text',
  mono = false,
  wide = false,
}: FieldProps) {
  const id = useId();
  const [typed, setTyped] = useState<string | null>(null);
  return (
    <label className={wide ? 'field field--wide' : 'field'}>
      <span className="field__label">{label}</span>
      <span className="field__box">
        <input
          className={mono ? 'mono' : undefined}
          type={type}
          inputMode={unit === undefined ? undefined : 'decimal'}
          value={typed ?? value}
          placeholder={usual}
          aria-invalid={problem !== undefined}
          aria-describedby={problem === undefined ? undefined : id}
          onChange={(event) => (setTyped(event.target.value), onChange(event.target.value))}
          onBlur={() => setTyped(null)}
          spellCheck={false}
          autoComplete="off"
        />
        {unit !== undefined && unit !== '' && <span className="field__label">{unit}</span>}
      </span>
      {problem !== undefined && (
        <span className="field__problem" id={id}>
          {problem}
        </span>
      )}
    </label>
  );
}

/**
 * Parses a number field. Returns undefined if it's empty, or the text itself if it isn't a number, so that validation
 * can report it.
 */
export function numberFrom(typed: string): number | string | undefined {
  const text = typed.trim();
  if (text === '') return undefined;
  const number = Number(text.replaceAll(',', ''));
  return Number.isFinite(number) ? number : text;
}
