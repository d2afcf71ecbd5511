import { Injectable } from '@nestjs/common';
import {
  ConfigService, Fulfillment, ID, LanguageCode, Order, OrderLine, Refund, RequestContext, TransactionalConnection,
  translateEntity,
} from '@vendure/core';

declare module '@vendure/core/dist/entity/custom-entity-fields' {
  interface CustomOrderFields {
    checkoutLanguage: LanguageCode | null;
  }
}

// ISO 4217. Intl.NumberFormat is no substitute: it returns the decimals that are displayed, such as 0 for IDR.
const NO_DECIMALS = 'BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX VND VUV XAF XOF XPF'.split(' ');
const THREE_DECIMALS = 'BHD IQD JOD KWD LYD OMR TND'.split(' ');

/** Maps Vendure's entities to the fields of Kabar's reports, except orderNumber. */
@Injectable()
export class Reports {
  constructor(
    private readonly connection: TransactionalConnection,
    private readonly config: ConfigService,
  ) {}

  async placedOrder(ctx: RequestContext, order: Order, paid: boolean): Promise<object> {
    const loaded = await this.load(ctx, order);
    const when = paid ? { paidAt: new Date() } : { payLater: true, orderedAt: order.orderPlacedAt };
    return { ...this.summary(ctx, loaded, order.totalWithTax), ...this.details(ctx, loaded), ...when };
  }

  async modifiedOrder(ctx: RequestContext, order: Order): Promise<object> {
    const loaded = await this.load(ctx, order);
    return { ...this.summary(ctx, loaded, order.totalWithTax), ...this.details(ctx, loaded) };
  }

  cancellation(): Promise<object> {
    return Promise.resolve({ revision: Date.now(), cancelledAt: new Date() });
  }

  /** Kabar keeps the items that were last reported. They still match the amount if lines have been cancelled since. */
  async laterPayment(ctx: RequestContext, order: Order, amount: number): Promise<object> {
    return { ...this.summary(ctx, await this.load(ctx, order), amount), paidAt: new Date() };
  }

  async shipment(ctx: RequestContext, order: Order, fulfillment: Fulfillment): Promise<object> {
    return {
      reference: String(fulfillment.id),
      shippedAt: new Date(),
      carrier: fulfillment.method || undefined,
      trackingNumber: fulfillment.trackingCode || undefined,
      items: this.selectedItems(ctx, await this.load(ctx, order), fulfillment.lines),
    };
  }

  async refund(ctx: RequestContext, order: Order, refund: Refund): Promise<object> {
    const { lines } = await this.connection.getEntityOrThrow(ctx, Refund, refund.id, { relations: ['lines'] });
    return {
      reference: String(refund.id),
      refundedAt: new Date(),
      amount: this.minorUnits(order, refund.total),
      reason: refund.reason || undefined,
      items: this.selectedItems(ctx, await this.load(ctx, order), lines),
    };
  }

  private load(ctx: RequestContext, order: Order): Promise<Order> {
    return this.connection.getRepository(ctx, Order).findOneOrFail({
      where: { id: order.id },
      relations: ['customer', 'lines.productVariant.translations', 'shippingLines', 'surcharges'],
      order: { lines: { id: 'ASC' } },
    });
  }

  private summary(ctx: RequestContext, order: Order, total: number): object {
    if (!order.customer) throw new Error('The order has no customer');
    return {
      revision: Date.now(),
      customerEmail: order.customer.emailAddress,
      customerName: `${order.customer.firstName} ${order.customer.lastName}`,
      customerLocale: this.language(ctx, order).replace('_', '-'),
      currency: order.currencyCode,
      totalAmount: this.minorUnits(order, total),
    };
  }

  /** Shows prices as the shop lists them, with or without tax, so that no amount is rounded twice. */
  private details(ctx: RequestContext, order: Order): object {
    const included = order.lines.some(line => line.listPriceIncludesTax);
    const price = (net: number, gross: number): number => this.minorUnits(order, included ? gross : net);
    return {
      items: order.lines.filter(line => line.quantity > 0).map(line => ({
        ...this.item(ctx, order, line, line.quantity),
        unitAmount: price(line.unitPrice, line.unitPriceWithTax),
        lineAmount: price(line.linePrice, line.linePriceWithTax),
      })),
      shippingAmount: order.shippingLines.reduce((sum, line) => sum + price(line.price, line.priceWithTax), 0),
      adjustments: [
        ...order.discounts.map(discount => ({ label: discount.description, amount: price(discount.amount, discount.amountWithTax) })),
        ...order.surcharges.map(surcharge => ({ label: surcharge.description, amount: price(surcharge.price, surcharge.priceWithTax) })),
        ...order.taxSummary.map(tax => ({ label: `${tax.description} (${tax.taxRate}%)`, amount: this.minorUnits(order, tax.taxTotal), included })),
      ].filter(adjustment => adjustment.amount !== 0),
      data: { deliveryAddress: { ...order.shippingAddress, phoneNumber: undefined, customFields: undefined } },
    };
  }

  /** A fulfillment can include lines of other orders. */
  private selectedItems(ctx: RequestContext, order: Order, selection: { orderLineId: ID; quantity: number }[]): object[] {
    return order.lines.flatMap(line =>
      selection
        .filter(({ orderLineId, quantity }) => orderLineId === line.id && quantity > 0)
        .map(({ quantity }) => this.item(ctx, order, line, quantity)));
  }

  private item(ctx: RequestContext, order: Order, line: OrderLine, quantity: number): object {
    const { name, sku } = translateEntity(line.productVariant, [this.language(ctx, order), ctx.channel.defaultLanguageCode]);
    return { name, sku, quantity };
  }

  private language(ctx: RequestContext, order: Order): LanguageCode {
    return order.customFields.checkoutLanguage ?? ctx.languageCode;
  }

  /** Vendure keeps the same number of decimals for every currency: 700 yen are 70000. */
  private minorUnits({ currencyCode }: Order, amount: number): number {
    const decimals = NO_DECIMALS.includes(currencyCode) ? 0 : THREE_DECIMALS.includes(currencyCode) ? 3 : 2;
    return Math.round((Math.round(amount) * 10 ** decimals) / 10 ** (this.config.entityOptions.moneyStrategy.precision ?? 2));
  }
}
