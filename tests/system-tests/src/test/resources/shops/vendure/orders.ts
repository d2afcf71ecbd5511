import { INestApplicationContext } from '@nestjs/common';
import {
  CreateRefundResult, CustomerService, LanguageCode, Order, OrderService, PaymentMethodHandler, PaymentState, ProductVariant,
  RequestContext, RequestContextService, ShippingMethod, TransactionalConnection,
} from '@vendure/core';
import { ok, operation } from './catalog';
import { Plan } from './plan';

/** A payment gateway that does what the payment's metadata specifies. */
export const gateway = new PaymentMethodHandler({
  code: 'gateway',
  description: [{ languageCode: LanguageCode.en, value: 'Gateway' }],
  args: {},
  createPayment: (_ctx, _order, amount, _args, metadata) =>
    ({ amount: metadata.half ? Math.ceil(amount / 2) : amount, state: metadata.state as 'Settled', metadata }),
  settlePayment: () => ({ success: true }),
  // false, as from a handler without refunds, leaves the refund pending.
  createRefund: (_ctx, _input, _amount, _order, payment) => (payment.metadata.manualRefunds ? false : { state: 'Settled' }) as CreateRefundResult,
});

class Rollback extends Error {}

/** Takes one order through its plan with Vendure's services. Each step first checks whether it is already committed. */
export class OrderSteps {
  private readonly orders: OrderService;
  private readonly connection: TransactionalConnection;

  constructor(private readonly app: INestApplicationContext, private readonly code: string, private readonly plan: Plan) {
    this.orders = app.get(OrderService);
    this.connection = app.get(TransactionalConnection);
  }

  async complete(): Promise<void> {
    await this.checkOut();
    if (this.plan.rolledBack) return this.abandon();
    await this.pay();
    await this.modify();
    // The administrator works in the default channel, and not in the customer's language.
    const admin = await this.app.get(RequestContextService).create({ apiType: 'admin', languageCode: LanguageCode.id });
    await this.ship(admin);
    await this.cancelOneUnit(admin);
    await this.settle();
    await this.refund(admin);
    await this.cancel(admin);
  }

  async checkOut(): Promise<void> {
    if (await this.connection.rawConnection.getRepository(Order).existsBy({ code: this.code })) return;
    const { market, registered, lines, coupons, shipping, surcharge } = this.plan;
    const storefront = await this.app.get(RequestContextService).create({ apiType: 'shop', channelOrToken: market.currency, languageCode: LanguageCode.en_US });
    await this.connection.withTransaction(storefront, async tx => {
      const { id } = await this.orders.create(tx);
      await this.connection.getRepository(tx, Order).update(id, { code: this.code });
      const customers = this.app.get(CustomerService);
      const person = { emailAddress: `${this.code.toLowerCase()}@${process.env.SHOP_CUSTOMERS}`, firstName: 'Zoë', lastName: "O'Neil" };
      await this.orders.addCustomerToOrder(tx, id, ok(await (registered ? customers.create(tx, person) : customers.createOrUpdate(tx, person))));
      const items = [];
      for (const { product, quantity } of lines) {
        const variant = await this.connection.getRepository(tx, ProductVariant).findOneByOrFail({ sku: `${market.currency}-${product}` });
        items.push({ productVariantId: variant.id, quantity });
      }
      (await this.orders.addItemsToOrder(tx, id, items)).errorResults.forEach(ok);
      await this.connection.getRepository(tx, Order).update(id, { shippingAddress: { streetLine1: 'Jalan Merdeka 17', city: 'Bandung' } });
      const method = await this.connection.getRepository(tx, ShippingMethod).findOneByOrFail({ code: `${market.currency}-${shipping}` });
      ok(await this.orders.setShippingMethod(tx, id, [method.id]));
      for (const coupon of coupons) ok(await this.orders.applyCouponCode(tx, id, coupon));
      if (surcharge !== 0) {
        const taxLines = [{ description: 'Standard tax', taxRate: market.taxRates[0] }];
        await this.orders.addSurchargeToOrder(tx, id, { description: 'Handling', listPrice: surcharge * market.step, taxLines });
      }
      ok(await this.orders.transitionToState(tx, id, 'ArrangingPayment'));
    });
  }

  async pay(): Promise<void> {
    const { state, payments } = await this.order();
    if (state !== 'ArrangingPayment') return;
    await this.connection.withTransaction(await this.webhook(), async tx => {
      if (this.plan.declinedFirst && payments.length === 0) await this.addPayment(tx, 'Declined');
      if (this.plan.twoPayments) await this.addPayment(tx, 'Settled', true);
      await this.addPayment(tx, this.plan.authorized ? 'Authorized' : 'Settled');
    });
  }

  private async abandon(): Promise<void> {
    const { id, state } = await this.order();
    if (state === 'Cancelled') return;
    await this.rollBack(await this.webhook(), tx => this.addPayment(tx, 'Settled'));
    ok(await this.orders.transitionToState(await this.webhook(), id, 'Cancelled'));
  }

  /** Adds a surcharge, which the customer pays separately. */
  private async modify(): Promise<void> {
    const { id: orderId, state, payments } = await this.order();
    if (!this.plan.modified || payments.some(payment => payment.metadata.additional)) return;
    const { step, currency } = this.plan.market;
    await this.connection.withTransaction(await this.webhook(), async tx => {
      ok(await this.orders.transitionToState(tx, orderId, 'Modifying'));
      const surcharges = [{ description: 'Engraving', price: 900 * step, priceIncludesTax: true }];
      ok(await this.orders.modifyOrder(tx, { orderId, dryRun: false, surcharges }));
      ok(await this.orders.transitionToState(tx, orderId, 'ArrangingAdditionalPayment'));
      const paid = ok(await this.orders.addManualPaymentToOrder(tx, { orderId, method: currency, metadata: { additional: true } }));
      if (paid.state !== state) ok(await this.orders.transitionToState(tx, orderId, state));
    });
  }

  /** Then refunds each payment less a fee, which in sum exceeds the receipt of a modified order. */
  private async cancel(admin: RequestContext): Promise<void> {
    const { id, state, payments } = await this.order();
    if (!this.plan.cancelled || state === 'Cancelled') return;
    await this.connection.withTransaction(admin, async tx => {
      ok(await this.orders.cancelOrder(tx, { orderId: id }));
      for (const payment of payments.filter(each => each.state === 'Settled')) {
        const refund = ok(await this.orders.refundOrder(tx, { paymentId: payment.id, amount: payment.amount - 100, shipping: 0, adjustment: 0 }));
        if (refund.state === 'Pending') await this.orders.settleRefund(tx, { id: refund.id, transactionId: 'transfer' });
      }
    });
  }

  private async ship(admin: RequestContext): Promise<void> {
    for (let parcel = 0; parcel < this.plan.parcels; parcel++) {
      const { fulfillments, lines } = await this.order();
      const trackingCode = `TRACK-${this.code}-${parcel}`;
      const { id, state } = fulfillments.find(each => each.trackingCode === trackingCode) ??
        await this.connection.withTransaction(admin, async tx => ok(await this.orders.createFulfillment(tx, {
          lines: [{ orderLineId: lines[0].id, quantity: 1 }],
          handler: operation('manual-fulfillment', { method: 'JNE', trackingCode }),
        })));
      if (state !== 'Pending') continue;
      await this.rollBack(admin, async tx => ok(await this.orders.transitionFulfillmentToState(tx, id, 'Shipped')));
      ok(await this.orders.transitionFulfillmentToState(admin, id, this.plan.parcelState));
      if (this.plan.parcelState === 'Shipped') ok(await this.orders.transitionFulfillmentToState(admin, id, 'Delivered'));
    }
  }

  /** Lowers the order's total, but not the authorized amount. */
  private async cancelOneUnit(admin: RequestContext): Promise<void> {
    if (!this.plan.outOfStock) return;
    const { id, state, lines: [, line] } = await this.order();
    if (state !== 'PaymentAuthorized' || line.quantity < line.orderPlacedQuantity) return;
    const input = { orderId: id, lines: [{ orderLineId: line.id, quantity: 1 }] };
    await this.connection.withTransaction(admin, async tx => ok(await this.orders.cancelOrder(tx, input)));
  }

  /** Opens no transaction, like some webhook handlers. */
  private async settle(): Promise<void> {
    const authorized = (await this.order()).payments.find(payment => payment.state === 'Authorized');
    if (authorized) ok(await this.orders.settlePayment(await this.webhook(), authorized.id));
  }

  private async refund(admin: RequestContext): Promise<void> {
    if (this.plan.refunds === 0) return;
    const { lines, payments } = await this.order();
    const payment = payments.filter(each => each.state === 'Settled')[0];
    const input = {
      paymentId: payment.id, amount: Math.round(payment.amount / 3), reason: 'Damaged', shipping: 0, adjustment: 0,
      lines: [{ orderLineId: lines[0].id, quantity: 1 }],
    };
    if (payment.refunds.length === 0) await this.rollBack(admin, async tx => ok(await this.orders.refundOrder(tx, input)));
    for (let i = 0; i < this.plan.refunds; i++) {
      const { id, state } = payment.refunds.at(i) ??
        await this.connection.withTransaction(admin, async tx => ok(await this.orders.refundOrder(tx, input)));
      if (state === 'Pending') await this.orders.settleRefund(admin, { id, transactionId: 'transfer' });
    }
  }

  private async addPayment(tx: RequestContext, state: PaymentState, half = false): Promise<void> {
    const { id } = await this.connection.getRepository(tx, Order).findOneByOrFail({ code: this.code });
    const metadata = { state, half, manualRefunds: this.plan.manualRefunds };
    const result = await this.orders.addPaymentToOrder(tx, id, { method: this.plan.market.currency, metadata });
    if (state !== 'Declined') ok(result);
  }

  private async rollBack(ctx: RequestContext, work: (tx: RequestContext) => Promise<unknown>): Promise<void> {
    try {
      await this.connection.withTransaction(ctx, async tx => {
        await work(tx);
        await this.connection.getRepository(tx, Order).query("select nextval('rollbacks')"); // not transactional
        throw new Rollback();
      });
    } catch (error) {
      if (!(error instanceof Rollback)) throw error;
    }
  }

  /** A gateway knows the channel, but not the customer's language. */
  private webhook(): Promise<RequestContext> {
    return this.app.get(RequestContextService).create({ apiType: 'admin', channelOrToken: this.plan.market.currency });
  }

  private order(): Promise<Order> {
    return this.connection.rawConnection.getRepository(Order).findOneOrFail({
      where: { code: this.code },
      relations: ['lines', 'payments.refunds', 'fulfillments'],
      order: { lines: { id: 'ASC' }, payments: { id: 'ASC' } },
    });
  }
}
