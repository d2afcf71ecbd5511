import { INestApplicationContext } from '@nestjs/common';
import {
  ChannelService, CurrencyCode, GlobalSettingsService, isGraphQlErrorResult, LanguageCode, PaymentMethodService,
  ProductService, ProductVariantService, PromotionService, RequestContextService, ShippingMethodService,
  TaxCategoryService, TaxRateService, ZoneService,
} from '@vendure/core';

/** A channel, whose token is its currency. Prices are multiples of `step`, in Vendure's hundredths. */
export interface Market {
  currency: CurrencyCode;
  pricesIncludeTax: boolean;
  taxRates: [number, number];
  step: number;
}

export const MARKETS: Market[] = [
  { currency: CurrencyCode.EUR, pricesIncludeTax: true, taxRates: [19, 7], step: 1 },
  { currency: CurrencyCode.USD, pricesIncludeTax: false, taxRates: [8.875, 0], step: 1 },
  { currency: CurrencyCode.JPY, pricesIncludeTax: false, taxRates: [10, 8], step: 100 },
  { currency: CurrencyCode.IDR, pricesIncludeTax: true, taxRates: [11, 0], step: 10_000 },
  { currency: CurrencyCode.KWD, pricesIncludeTax: false, taxRates: [5, 2.5], step: 1 },
];

export const PRODUCTS = [
  { en: 'Teapot <0.8 l>', id: 'Teko <0,8 l>', price: 2279 },
  { en: 'Green tea 緑茶', id: 'Teh hijau 緑茶', price: 333 },
  { en: "Baker's coffee & cake", id: 'Kopi & kue', price: 1999 },
];

/** Coupon codes, with the action and the discount of each. */
export const COUPONS: Record<string, (market: Market) => [string, number?]> = {
  PERCENT: () => ['order_percentage_discount', 12.5],
  FIXED: market => ['order_fixed_discount', 101 * market.step],
  LINE: market => ['order_line_fixed_discount', 33 * market.step],
  SHIPPING: () => ['free_shipping'],
};

/** Vendure's services return their errors. */
export function ok<T extends object>(result: T): Exclude<T, { errorCode: unknown }> {
  if (isGraphQlErrorResult(result as never)) throw new Error(JSON.stringify(result));
  return result as Exclude<T, { errorCode: unknown }>;
}

export function operation(code: string, values: Record<string, string | number | undefined> = {}) {
  const given = Object.entries(values).filter(([, value]) => value !== undefined);
  return { code, arguments: given.map(([name, value]) => ({ name, value: String(value) })) };
}

/** Creates the channels, in Indonesian, with their taxes, products, promotions, and shipping and payment methods. */
export async function createCatalog(app: INestApplicationContext): Promise<void> {
  const contexts = app.get(RequestContextService);
  const admin = await contexts.create({ apiType: 'admin' });
  const named = (en: string, id = en) => [
    { languageCode: LanguageCode.en, name: en, slug: 'slug', description: '' },
    { languageCode: LanguageCode.en_US, name: en, slug: 'slug', description: '' },
    { languageCode: LanguageCode.id, name: id, slug: 'slug', description: '' },
  ];
  await app.get(GlobalSettingsService).updateSettings(admin, { trackInventory: false, availableLanguages: [LanguageCode.id, LanguageCode.en] });
  const categories = [
    await app.get(TaxCategoryService).create(admin, { name: 'Standard' }),
    await app.get(TaxCategoryService).create(admin, { name: 'Reduced' }),
  ];

  for (const market of MARKETS) {
    const { currency, pricesIncludeTax, taxRates, step } = market;
    const zone = await app.get(ZoneService).create(admin, { name: currency });
    const zones = { defaultTaxZoneId: zone.id, defaultShippingZoneId: zone.id };
    for (const [i, category] of categories.entries()) {
      const rate = { name: `${category.name} tax`, value: taxRates[i], enabled: true };
      await app.get(TaxRateService).create(admin, { ...rate, zoneId: zone.id, categoryId: category.id });
    }
    if (market === MARKETS[0]) ok(await app.get(ChannelService).update(admin, { id: admin.channelId, ...zones }));
    const channel = ok(await app.get(ChannelService).create(admin, {
      code: currency, token: currency, defaultCurrencyCode: currency, defaultLanguageCode: LanguageCode.id, pricesIncludeTax, ...zones,
    }));
    const ctx = await contexts.create({ apiType: 'admin', channelOrToken: channel });

    for (const [i, { en, id, price }] of PRODUCTS.entries()) {
      const product = await app.get(ProductService).create(ctx, { translations: named(en, id) });
      await app.get(ProductVariantService).create(ctx, [{
        productId: product.id, sku: `${currency}-${i}`, price: price * step, taxCategoryId: categories[i % 2].id, translations: named(en, id),
      }]);
    }
    for (const [couponCode, action] of Object.entries(COUPONS)) {
      const [code, discount] = action(market);
      ok(await app.get(PromotionService).createPromotion(ctx, {
        enabled: true, couponCode, conditions: [], actions: [operation(code, { discount })], translations: named(`Coupon ${couponCode}`),
      }));
    }
    // The rate of one method is on another tax basis than the products.
    for (const includesTax of ['include', 'exclude']) {
      await app.get(ShippingMethodService).create(ctx, {
        code: `${currency}-${includesTax}`,
        fulfillmentHandler: 'manual-fulfillment',
        checker: operation('default-shipping-eligibility-checker', { orderMinimum: 0 }),
        calculator: operation('default-shipping-calculator', { rate: 495 * step, includesTax, taxRate: taxRates[0] }),
        translations: named('Parcel'),
      });
    }
    await app.get(PaymentMethodService).create(ctx, { code: currency, enabled: true, handler: operation('gateway'), translations: named('Card') });
  }
}
