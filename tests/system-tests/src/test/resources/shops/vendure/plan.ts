import { createHash } from 'node:crypto';
import { COUPONS, MARKETS, PRODUCTS } from './catalog';

export type Plan = ReturnType<typeof planOf>;

/** What happens to an order. It depends only on the seed and the order's position, so a restarted shop continues the same plan. */
export function planOf(seed: string, position: number) {
  let draws = 0;
  const below = (bound: number): number => createHash('sha256').update(`${seed}/${position}/${draws++}`).digest().readUInt32BE() % bound;
  const oneIn = (cases: number): boolean => below(cases) === 0;
  const skipped = below(PRODUCTS.length + 1);
  // What even a short run must include depends on the position alone.
  return {
    market: MARKETS[position % MARKETS.length],
    rolledBack: position % 6 === 0,
    authorized: position % 3 === 1,
    outOfStock: position % 12 === 4,
    modified: position % 4 === 3,
    cancelled: position % 12 === 3,
    refunds: position % 4 === 0 ? 1 + below(2) : 0,
    parcels: position % 3 === 2 || position % 9 === 4 ? 1 + below(2) : 0,
    registered: oneIn(4),
    lines: PRODUCTS.map((_, product) => ({ product, quantity: 2 + below(6) })).filter(line => line.product !== skipped),
    coupons: Object.keys(COUPONS).filter(() => oneIn(3)),
    shipping: oneIn(2) ? 'include' : 'exclude',
    surcharge: oneIn(3) ? [149, -75][below(2)] : 0,
    declinedFirst: oneIn(8),
    twoPayments: oneIn(5),
    manualRefunds: oneIn(2),
    parcelState: oneIn(4) ? ('Delivered' as const) : ('Shipped' as const),
  };
}
