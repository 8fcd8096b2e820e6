import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { QrCode } from '../page/QrCode.tsx';

test('a QR code has a margin of four modules', () => {
  const svg = renderToStaticMarkup(<QrCode text="a" label="" tooLong="" />);
  expect(svg).toContain('viewBox="0 0 29 29"');
  expect(svg).toContain('d="M4 4h1');
});
