import { OnModuleInit } from '@nestjs/common';
import {
  EventBus, FulfillmentStateTransitionEvent, Logger, Order, OrderEvent, OrderPlacedEvent, OrderStateTransitionEvent, Payment,
  PaymentStateTransitionEvent, PluginCommonModule, RefundStateTransitionEvent, RequestContext, TransactionalConnection,
  Type, VendureEvent, VendurePlugin,
} from '@vendure/core';
import { Reports } from './reports';

/** Inserts each report into kabar_outbox in the transaction that changes the order, so both commit or neither does. */
@VendurePlugin({
  compatibility: '^3.7.3',
  imports: [PluginCommonModule],
  providers: [Reports],
  configuration: config => {
    config.customFields.Order.push({ name: 'checkoutLanguage', type: 'string', internal: true });
    return config;
  },
})
export class KabarPlugin implements OnModuleInit {
  constructor(
    private readonly eventBus: EventBus,
    private readonly connection: TransactionalConnection,
    private readonly reports: Reports,
  ) {}

  onModuleInit(): void {
    this.on(OrderStateTransitionEvent, async ({ ctx, order, toState }) => {
      // Later requests come from a webhook or an administrator, in another language. Vendure saves the order after this event.
      if (toState === 'ArrangingPayment') order.customFields.checkoutLanguage = ctx.languageCode;
      if (toState === 'Cancelled' && order.orderPlacedAt) await this.insert(ctx, 'cancellation', order, () => this.reports.cancellation());
    });

    this.on(OrderPlacedEvent, async ({ ctx, order }) => {
      const paid = (await this.settledAmount(ctx, order)) >= order.totalWithTax;
      await this.insert(ctx, paid ? 'payment' : 'order', order, tx => this.reports.placedOrder(tx, order, paid));
    });

    this.on(OrderEvent, async ({ ctx, order }) => {
      if (order.state === 'Modifying') await this.insert(ctx, 'order', order, tx => this.reports.modifiedOrder(tx, order));
    });

    // Not the order's transition to PaymentSettled: that repeats after every modification.
    this.on(PaymentStateTransitionEvent, async ({ ctx, order, toState }) => {
      if (toState !== 'Settled' || !order.orderPlacedAt) return;
      const amount = await this.settledAmount(ctx, order);
      if (amount >= order.totalWithTax) await this.insert(ctx, 'payment', order, tx => this.reports.laterPayment(tx, order, amount));
    });

    this.on(FulfillmentStateTransitionEvent, async ({ ctx, fulfillment, fromState, toState }) => {
      if (fromState === 'Shipped' || (toState !== 'Shipped' && toState !== 'Delivered')) return;
      for (const order of await this.connection.getRepository(ctx, Order).findBy({ fulfillments: { id: fulfillment.id } })) {
        await this.insert(ctx, 'shipment', order, tx => this.reports.shipment(tx, order, fulfillment));
      }
    });

    this.on(RefundStateTransitionEvent, async ({ ctx, order, refund, toState }) => {
      if (toState === 'Settled') await this.insert(ctx, 'refund', order, tx => this.reports.refund(tx, order, refund));
    });
  }

  /** Only a blocking handler runs inside the transaction. A subscriber of eventBus.ofType() runs after the commit. */
  private on<T extends VendureEvent>(event: Type<T>, handler: (event: T) => void | Promise<void>): void {
    this.eventBus.registerBlockingEventHandler({ id: `kabar-${event.name}`, event, handler });
  }

  private async settledAmount(ctx: RequestContext, order: Order): Promise<number> {
    const settled = await this.connection.getRepository(ctx, Payment).findBy({ order: { id: order.id }, state: 'Settled' });
    return settled.reduce((sum, payment) => sum + payment.amount, 0);
  }

  /**
   * A fault in the mapping must not roll back a payment that the gateway has taken. It is confined to a savepoint, and
   * leaves a row that Kabar marks as failed.
   */
  private async insert(ctx: RequestContext, type: string, order: Order, map: (tx: RequestContext) => Promise<object>): Promise<void> {
    const fields = await this.connection.withTransaction(ctx, map).catch((error: unknown) => {
      Logger.error(`Failed to map the ${type} report of ${order.code}: ${String(error)}`, 'Kabar', (error as Error).stack);
      return { mappingError: String(error) };
    });
    const payload = JSON.stringify({ orderNumber: order.code, ...fields });
    await this.connection.getRepository(ctx, Order).query('insert into kabar_outbox (type, payload) values ($1, $2)', [type, payload]);
  }
}
