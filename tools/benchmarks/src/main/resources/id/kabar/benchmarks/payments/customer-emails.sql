-- The three sent emails of each order of customer-orders.sql.
insert into processed_event
    (event_id, order_id, type, state, attempts, created_at, paid_at, received_at, provider, provider_message_id, sent_at)
select md5(:address || n || event)::uuid, md5(:address || n)::uuid, type, 'SENT', 1, now(), now(), now(), 'http',
       gen_random_uuid(), now()
from generate_series(1, :orders) n,
     (values ('paid', 'id.kabar.OrderPaid.v1'), ('shipped', 'id.kabar.OrderShipped.v1'),
             ('invoice', 'id.kabar.EmailRequested.v1/invoice')) email (event, type);

analyze processed_event;
