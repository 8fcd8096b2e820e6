/** A line of YAML after `+ `, `- ` or two spaces. If it wraps, it continues under its own text. */
export function SignedLine({ line }: { readonly line: string }) {
  const Tag = line.startsWith('+') ? 'ins' : line.startsWith('-') ? 'del' : 'span';
  const hang = line.search(/[^-+ ]/) + 2;
  return (
    <Tag className="goal-line" style={{ paddingLeft: `${hang}ch`, textIndent: `-${hang}ch` }}>
      <i>{line.slice(0, 2)}</i>
      {line.slice(2)}
    </Tag>
  );
}
