import { useMemo } from 'react';
import { encode } from 'uqr';
import './qr-code.css';

/** A code with more modules on a side than this cannot be read off a projector. */
const MOST_MODULES = 125;
/** The quiet zone that ISO/IEC 18004 requires on each side. */
const MARGIN_MODULES = 4;

/** Returns the QR code as one SVG path, or undefined if the text is too long for a phone to scan. */
function pathOf(text: string): { readonly d: string; readonly size: number } | undefined {
  try {
    const { size, data } = encode(text, { ecc: 'L', border: MARGIN_MODULES });
    if (size > MOST_MODULES + 2 * MARGIN_MODULES) return undefined;
    return {
      size,
      d: data.flatMap((row, y) => row.flatMap((dark, x) => (dark ? [`M${x} ${y}h1v1h-1z`] : []))).join(''),
    };
  } catch {
    return undefined;
  }
}

/** A QR code. It's black on white in both themes, so that phone cameras can read it. */
export function QrCode({
  text,
  label,
  tooLong,
}: {
  readonly text: string;
  readonly label: string;
  readonly tooLong: string;
}) {
  const code = useMemo(() => pathOf(text), [text]);
  if (!code) return <p className="card qr qr--none">{tooLong}</p>;
  return (
    <svg
      className="card qr"
      role="img"
      aria-label={label}
      viewBox={`0 0 ${code.size} ${code.size}`}
      shapeRendering="crispEdges"
    >
      <rect width={code.size} height={code.size} fill="#ffffff" />
      <path d={code.d} fill="#000000" />
    </svg>
  );
}
