-- /corrected-orders reads only address_change.
call lock_for_migration('address_correction', 'address_confirmation', 'erased_order');

drop index address_correction_by_time, address_confirmation_time, address_confirmation_recovered, erased_order_by_time;
