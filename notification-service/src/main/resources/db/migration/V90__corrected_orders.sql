-- A copy of order-service's list, for an instance that starts while order-service is unavailable. Holds no addresses.
create table corrected_order (
	order_id uuid primary key
);
